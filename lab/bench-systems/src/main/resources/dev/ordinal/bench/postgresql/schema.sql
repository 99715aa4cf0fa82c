-- Two designs of an allocator. Each has the table `tasks`, the view `free`, and the procedures `create_nodes` and `place`.
--
-- `place` ends the tasks `ends`, and then tries to place the tasks `ids`. `candidates` has the nodes of each, ended by 0.
-- If it is empty, each task gets the fullest of eight nodes that fit, from a random node on.
-- `chosen` returns the node of each task, or 0. With `sync_unlocked` it commits without waiting, which frees its locks.
-- It then waits in a second transaction, whose commit is later in the log.

create table keys (key bytea primary key, value bytea);

-- One lock for all nodes, whose free resources are arrays in one row. A commit has a fixed cost, and little for each task.
create schema one_lock;

create table one_lock.nodes (id int primary key, cpu int[], memory int[], gpu int[])
  with (vacuum_truncate = off, toast.vacuum_truncate = off);
alter table one_lock.nodes alter cpu set storage external, alter memory set storage external, alter gpu set storage external;

create table one_lock.tasks (id int8 primary key, node int, cpu int, memory int, gpu int, body bytea) with (vacuum_truncate = off);

create view one_lock.free as select null::int[] as ids, cpu, memory, gpu from one_lock.nodes where id = 1;

create procedure one_lock.create_nodes(cpus int[], memories int[], gpus int[]) language sql as $$
  insert into one_lock.nodes values (1, cpus, memories, gpus) on conflict do nothing
$$;

create procedure one_lock.place(
  ends int8[], ids int8[], cpus int[], memories int[], gpus int[], candidates int[], bodies bytea[], sync_unlocked bool, inout chosen int[])
language plpgsql as $$
declare
  free_cpu int[];
  free_memory int[];
  free_gpu int[];
  ended record;
  n int;
  task int := 1;
  total int;
  fitting int;
  best int;
begin
  perform pg_advisory_xact_lock(1);
  select cpu, memory, gpu into free_cpu, free_memory, free_gpu from nodes where id = 1;
  for ended in delete from tasks where id = any(ends) returning node, cpu, memory, gpu loop
    n := ended.node;
    free_cpu[n] := free_cpu[n] + ended.cpu;
    free_memory[n] := free_memory[n] + ended.memory;
    free_gpu[n] := free_gpu[n] + ended.gpu;
  end loop;
  chosen := array_fill(0, array[cardinality(ids)]);
  foreach n in array candidates loop
    if n = 0 then
      task := task + 1;
    elsif chosen[task] = 0 and free_gpu[n] >= gpus[task] and free_cpu[n] >= cpus[task] and free_memory[n] >= memories[task] then
      free_cpu[n] := free_cpu[n] - cpus[task];
      free_memory[n] := free_memory[n] - memories[task];
      free_gpu[n] := free_gpu[n] - gpus[task];
      chosen[task] := n;
    end if;
  end loop;
  if cardinality(candidates) = 0 then
    total := cardinality(free_cpu);
    for t in 1..cardinality(ids) loop
      n := 1 + floor(random() * total);
      fitting := 0;
      for i in 1..total loop
        if free_gpu[n] >= gpus[t] and free_cpu[n] >= cpus[t] and free_memory[n] >= memories[t] then
          if fitting = 0 or (free_gpu[n], free_cpu[n]) < (free_gpu[best], free_cpu[best]) then
            best := n;
          end if;
          fitting := fitting + 1;
          exit when fitting = 8;
        end if;
        n := n % total + 1;
      end loop;
      continue when fitting = 0;
      free_cpu[best] := free_cpu[best] - cpus[t];
      free_memory[best] := free_memory[best] - memories[t];
      free_gpu[best] := free_gpu[best] - gpus[t];
      chosen[t] := best;
    end loop;
  end if;
  update nodes set cpu = free_cpu, memory = free_memory, gpu = free_gpu where id = 1;
  insert into tasks
    select * from (select unnest(ids), unnest(chosen) as node, unnest(cpus), unnest(memories), unnest(gpus), unnest(bodies)) placed
    where node > 0;
  if sync_unlocked then
    set local synchronous_commit = off;
    commit;
    perform pg_logical_emit_message(true, 'sync', '');
  end if;
end
$$;

-- A row for each node. A commit locks only the nodes that it changes, and skips a candidate that another one has locked.
create schema row_locks;

-- Free space in each page lets an update leave the index alone.
create table row_locks.nodes (id int primary key, cpu int, memory int, gpu int) with (fillfactor = 20, vacuum_truncate = off);

create table row_locks.tasks (like one_lock.tasks including indexes) with (vacuum_truncate = off);

create view row_locks.free as
  select array_agg(id) as ids, array_agg(cpu) as cpu, array_agg(memory) as memory, array_agg(gpu) as gpu
  from row_locks.nodes having count(*) > 0;

create procedure row_locks.create_nodes(cpus int[], memories int[], gpus int[]) language sql as $$
  insert into row_locks.nodes
    select id, cpu, memory, gpu from unnest(cpus, memories, gpus) with ordinality as node (cpu, memory, gpu, id)
    on conflict do nothing
$$;

create procedure row_locks.place(
  ends int8[], ids int8[], cpus int[], memories int[], gpus int[], candidates int[], bodies bytea[], sync_unlocked bool, inout chosen int[])
language plpgsql as $$
declare
  ending int8;
  ended record;
  n int;
  task int := 1;
  total int;
  origin int;
begin
  foreach ending in array ends loop
    delete from tasks where id = ending returning node, cpu, memory, gpu into ended;
    update nodes set cpu = cpu + ended.cpu, memory = memory + ended.memory, gpu = gpu + ended.gpu where id = ended.node;
  end loop;
  chosen := array_fill(0, array[cardinality(ids)]);
  foreach n in array candidates loop
    if n = 0 then
      task := task + 1;
    elsif chosen[task] = 0 then
      perform from nodes where id = n and gpu >= gpus[task] and cpu >= cpus[task] and memory >= memories[task]
        for no key update skip locked;
      if found then
        update nodes set cpu = cpu - cpus[task], memory = memory - memories[task], gpu = gpu - gpus[task] where id = n;
        insert into tasks values (ids[task], n, cpus[task], memories[task], gpus[task], bodies[task]);
        chosen[task] := n;
      end if;
    end if;
  end loop;
  if cardinality(candidates) = 0 then
    select max(id) into total from nodes;
    for t in 1..cardinality(ids) loop
      origin := 1 + floor(random() * total);
      foreach n in array array(
        select id from (
          (select * from nodes where id >= origin and gpu >= gpus[t] and cpu >= cpus[t] and memory >= memories[t] order by id)
          union all
          (select * from nodes where id < origin and gpu >= gpus[t] and cpu >= cpus[t] and memory >= memories[t] order by id)
          limit 8) fitting
        order by gpu, cpu)
      loop
        perform from nodes where id = n and gpu >= gpus[t] and cpu >= cpus[t] and memory >= memories[t] for no key update skip locked;
        continue when not found;
        update nodes set cpu = cpu - cpus[t], memory = memory - memories[t], gpu = gpu - gpus[t] where id = n;
        insert into tasks values (ids[t], n, cpus[t], memories[t], gpus[t], bodies[t]);
        chosen[t] := n;
        exit;
      end loop;
    end loop;
  end if;
  if sync_unlocked then
    set local synchronous_commit = off;
    commit;
    perform pg_logical_emit_message(true, 'sync', '');
  end if;
end
$$;
