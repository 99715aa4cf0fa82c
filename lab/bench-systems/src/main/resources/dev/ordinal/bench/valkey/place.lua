-- Ends tasks, and places each new one on the first of its nodes that has the capacity. Returns the node of each, or -1.
-- A task without nodes gets the fullest of eight that fit, from a random node on.
-- A task's ID has 8 bytes, and every other number 4, big-endian.
--
-- KEYS[1]  a string with the free CPU, memory and GPU of each node
-- KEYS[2]  a hash from a task's ID to its node and its row
-- ARGV[1]  for each end: ID, CPU, memory, GPU, node
-- ARGV[2]  for each new task: ID, CPU, memory, GPU, the number of its nodes, these nodes
-- ARGV[3…] the row of each new task
local call, decode, encode, sub = redis.call, struct.unpack, struct.pack, string.sub
local ends, wishes, count = ARGV[1], ARGV[2], #ARGV - 2

-- For many tasks, reading and writing the whole string is cheaper than a command for each node.
local whole = count > 16 and call('GET', KEYS[1])
local cpu, memory, gpu, changed = {}, {}, {}, {}

local function free(node)
  if cpu[node] then
    return cpu[node], memory[node], gpu[node]
  elseif whole then
    return decode('>iii', whole, 12 * node + 1)
  end
  return decode('>iii', call('GETRANGE', KEYS[1], 12 * node, 12 * node + 11))
end

local function set(node, c, m, g)
  if not cpu[node] then
    changed[#changed + 1] = node
  end
  cpu[node], memory[node], gpu[node] = c, m, g
end

-- The search reads a page of nodes at a time, because it mostly ends long before the last node.
local function choose(c, m, g)
  local nodes = (whole and #whole or call('STRLEN', KEYS[1])) / 12
  local node, fitting, best, best_c, best_g = math.random(nodes) - 1, 0, nil, 0, 0
  local page, first, beyond = whole, 0, whole and nodes or 0
  for _ = 1, nodes do
    if node >= beyond or node < first then
      page, first, beyond = call('GETRANGE', KEYS[1], 12 * node, 12 * (node + 64) - 1), node, node + 64
    end
    local free_c, free_m, free_g = cpu[node], memory[node], gpu[node]
    if not free_c then
      free_c, free_m, free_g = decode('>iii', page, 12 * (node - first) + 1)
    end
    if free_g >= g and free_c >= c and free_m >= m then
      if not best or free_g < best_g or (free_g == best_g and free_c < best_c) then
        best, best_c, best_g = node, free_c, free_g
      end
      fitting = fitting + 1
      if fitting == 8 then
        break
      end
    end
    node = (node + 1) % nodes
  end
  return best
end

local ended = {}
for at = 1, #ends, 24 do
  local id, c, m, g, node = decode('>c8iiii', ends, at)
  local free_c, free_m, free_g = free(node)
  set(node, free_c + c, free_m + m, free_g + g)
  ended[#ended + 1] = id
end
if #ended > 0 then
  call('HDEL', KEYS[2], unpack(ended))
end

local chosen, fields, at = {}, {}, 1
for task = 1, count do
  local id, c, m, g, nodes, first = decode('>c8iiii', wishes, at)
  at = first + 4 * nodes
  local node = nodes == 0 and choose(c, m, g)
  for candidate = first, at - 4, 4 do
    local wished = decode('>i', wishes, candidate)
    local free_c, free_m, free_g = free(wished)
    if free_g >= g and free_c >= c and free_m >= m then
      node = wished
      set(node, free_c - c, free_m - m, free_g - g)
      break
    end
  end
  if node and nodes == 0 then
    local free_c, free_m, free_g = free(node)
    set(node, free_c - c, free_m - m, free_g - g)
  end
  chosen[task] = node or -1
  if node then
    fields[#fields + 1] = id
    fields[#fields + 1] = encode('>i', node) .. ARGV[2 + task]
  end
end
if #fields > 0 then
  call('HSET', KEYS[2], unpack(fields))
end

if whole then
  table.sort(changed)
  local pieces, from = {}, 1
  for i, node in ipairs(changed) do
    pieces[2 * i - 1] = sub(whole, from, 12 * node)
    pieces[2 * i] = encode('>iii', cpu[node], memory[node], gpu[node])
    from = 12 * node + 13
  end
  pieces[#pieces + 1] = sub(whole, from)
  call('SET', KEYS[1], table.concat(pieces))
else
  for _, node in ipairs(changed) do
    call('SETRANGE', KEYS[1], 12 * node, encode('>iii', cpu[node], memory[node], gpu[node]))
  end
end
return chosen
