-- Ends tasks, and places each new one on the first of its nodes that has the capacity. Returns the node of each, or -1.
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
  chosen[task] = -1
  for candidate = first, at - 4, 4 do
    local node = decode('>i', wishes, candidate)
    local free_c, free_m, free_g = free(node)
    if free_g >= g and free_c >= c and free_m >= m then
      set(node, free_c - c, free_m - m, free_g - g)
      chosen[task] = node
      fields[#fields + 1] = id
      fields[#fields + 1] = sub(wishes, candidate, candidate + 3) .. ARGV[2 + task]
      break
    end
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
