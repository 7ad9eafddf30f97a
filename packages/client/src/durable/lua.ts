import { createHash } from 'node:crypto'
import { DONE } from '../writes/marker-evidence.js'

/** A script of this client, which is sent in full the first time and by its hash after that. */
export interface Lua {
  readonly source: string
  readonly sha: string
}

export const sha1 = (text: string | Buffer): string => createHash('sha1').update(text).digest('hex')

const luaOf = (source: string): Lua => ({ source, sha: sha1(source) })

/** The marker's member whose score is the link. Its name is replicated with every batch. */
export const LINK = 'l'

/** The score of the record that ends at a position. It is negative, unlike those of the marker's other members. */
export const scoreOf = (position: number): string => `-${position}`

/** A receipt's name begins with this, and no record does. */
export const RECEIPT = 'ran:'

/** A larger reply is not stored. */
export const MAX_REPLY_BYTES: number = 2 ** 20

/** A batch stops once its replies have this size, which limits the memory of Lua. The client sends the rest again. */
export const MAX_BATCH_REPLY_BYTES: number = 8 * 2 ** 20

/** For each write, this many bytes of the replies that only show data are replicated. */
export const ROOM_PER_WRITE = 512

/** Lua takes several times as long as the server to return a collection, so a read of a larger key runs outside it. */
export const MAX_READ_BYTES: number = 2 ** 18

/** The same for a write that returns its key's value. That is too large to be stored anyway, whatever the key's overhead. */
export const MAX_RETURNED_BYTES: number = 2 * MAX_REPLY_BYTES

/** Lua cannot pass many more arguments to a function. */
export const MAX_WORDS = 7000

/** Redis 6.2 takes about a million words in one call, and a longer script would make any server report that it is busy. */
export const MAX_TRANSACTION_WORDS = 500_000

/** A flush takes the marker with it. The new one has this expiry until the client renews it. */
const FLUSHED_TTL_MS = 600_000

/** How {@link BATCH} runs a command. */
export const MODES = {
  plain: 0,
  counter: 1,
  /** If a number in the reply is too large for Lua, the reply is the key's value after and before, in a nested list. */
  increment: 2,
  resp3: 3,
  /** The reply OK becomes the number 1, which is quicker to store and to return. */
  status: 4,
  /** GET, before which the batch stops if the value is large. It is too common for a guard of its own. */
  value: 5,
  /** A pop that tries each of its keys. */
  perKey: 6,
  perKeyResp3: 7,
  /** A blocking pop, which is not run. The user needs its permissions, because the next command stands in for it. */
  checked: 8,
  /** A size, and the keys of the next command. The batch stops before that if they are larger. */
  guard: 9,
} as const

/**
 * Where a reply is stored.
 *
 * - `replicated`: on the master and its replicas.
 * - `ifSmall`: the same within {@link ROOM_PER_WRITE}, and otherwise on the master alone. This suits a reply that only shows
 *   data, because replication would else grow with what is read.
 * - `nowhere`: the client can ask for it again.
 */
export const STORAGE = { replicated: 0, ifSmall: 1, nowhere: 2 } as const

export type Storage = keyof typeof STORAGE

/** This is added to the storage of a run that begins a further transaction, before which the batch may stop. */
export const NEXT_TRANSACTION = 4

/** Redis 6.2 can be set to replicate a script's source, which rules out INFO and `set_repl()` in it. */
const REPLICATE_EFFECTS = "if rawget(redis, 'replicate_commands') then redis.replicate_commands() end"

/** The number of arguments that {@link CHECK} takes. */
export const MARKER_ARGS = 6

/**
 * Both kinds of script take these last arguments, and reply alike:
 *
 * - `null`: the marker does not have the expected link, so nothing has run.
 * - an error: the server refuses the marker, so nothing has run.
 * - `{ ...replies, update }`: the first commands have run, and usually all. `update` is the size of their replies, which is
 *   negative if a script that wrote nothing has returned data, or else the error with which the marker was refused.
 *
 * The parts of a transaction share one link, so each accepts the link that an earlier part has set. The option `probe` makes
 * the check a write, which the server refuses whenever it would refuse the update.
 */
const CHECK = `
local key, link, nextLink, done, score, options = unpack(ARGV, #ARGV - ${MARKER_ARGS - 1})
local found
if options:find('probe', 1, true) then found = redis.pcall('zadd', key, 'xx', 'incr', '0', '${LINK}')
else found = redis.pcall('zscore', key, '${LINK}') end
if found ~= link and found ~= nextLink then return type(found) == 'table' and found end`

const VARIABLES = `
local replies, stored, masterOnly, unchanged, bytes, room, isFull = {}, {}, nil, nil, 0, nil, false`

/**
 * Sorts `value`, the reply at index `i`, into `stored` or `masterOnly` by its `storage`, and sets `isFull` if the batch has to
 * stop. With the option `whole` it goes on instead, and stores no more. The size is measured first, because packing a large
 * reply would copy it. This is no function, because every batch would pay for defining one.
 */
const STORE = `
    local length = type(value) == 'string' and #value + 2
    if not length then
      local function sizeOf(part)
        local kind = type(part)
        if kind == 'string' then return #part + 2 elseif kind ~= 'table' then return 5 end
        local sum = 1
        for _, each in next, part do sum = sum + sizeOf(each) end
        return sum
      end
      length = sizeOf(value)
    end
    bytes = bytes + length
    local isOver = bytes > ${MAX_BATCH_REPLY_BYTES}
    isFull = isOver and not options:find('whole', 1, true)
    if length > ${MAX_REPLY_BYTES} or storage == ${STORAGE.nowhere} or isOver and not isFull then
    elseif storage == ${STORAGE.replicated} then stored[i] = value else
      room = room or tonumber(options:match('room=(%d+)') or ${MAX_BATCH_REPLY_BYTES})
      if length <= room and length <= ${ROOM_PER_WRITE} then stored[i], room = value, room - length else
        masterOnly = masterOnly or {}
        masterOnly[i] = value
      end
    end`

/**
 * Puts the records into the marker, drops those that the option `drop` names, and returns `replies`. A batch that has stopped
 * before `total` commands keeps the link, so that the batches behind it do not run.
 */
const MARK = `
if #replies < total then nextLink, done, score = link, done - total + #replies, score + total - #replies end
local last = -score
local isWhole = stored[#replies] ~= nil and not unchanged
local record = isWhole and cmsgpack.pack(last, stored) or cmsgpack.pack(last, stored, #replies, unchanged)
local added = redis.pcall('zadd', key, 'gt', nextLink, '${LINK}', done, '${DONE}', score, record)
if added == 3 then redis.pcall('pexpire', key, '${FLUSHED_TTL_MS}') end
local drop = options:match('drop=(%S+)')
if drop then redis.pcall('zremrangebyscore', key, drop, '-1') end
if type(added) == 'table' then bytes = added elseif unchanged then bytes = -bytes end
if masterOnly and type(added) == 'number' then
  pcall(redis.set_repl, redis.REPL_NONE)
  redis.pcall('zadd', key, score, cmsgpack.pack(last, masterOnly, #replies))
end
replies[#replies + 1] = bytes
return replies`

/**
 * Runs commands, and stores their replies. The first argument is a plan, with four numbers for each run of like commands:
 * their mode, the number of arguments of each, how many there are, and their storage. The name and the arguments of each run
 * follow. With the option `acl` it first checks the user's permissions, as MULTI would, and replies 0 if one is missing. With
 * the option `pop` it stops, without a record, if its command takes nothing.
 */
export const BATCH: Lua = luaOf(`${REPLICATE_EFFECTS}${CHECK}${VARIABLES}
local plan, call, words, unpack, type = cjson.decode(ARGV[1]), redis.pcall, ARGV, unpack, type
if options:find('acl', 1, true) then
  local at = 1
  for step = 1, #plan, 4 do
    local name, size = words[at + 1], plan[step + 1]
    at = at + 1
    for _ = 1, plan[step + 2] do
      if not redis.acl_check_cmd(name, unpack(words, at + 1, at + size)) then
        call('zadd', key, 'xx', '0', '${LINK}')
        return 0
      end
      at = at + size
    end
  end
  if options:find('only', 1, true) then return {0} end
end
local at, i, total = 1, 0, 0
for step = 1, #plan, 4 do
  local name, mode, size, times, storage = words[at + 1], unpack(plan, step, step + 3)
  if storage >= ${NEXT_TRANSACTION} then storage, isFull = storage - ${NEXT_TRANSACTION}, isFull or bytes > ${MAX_REPLY_BYTES} end
  local isResp3 = mode == ${MODES.resp3} or mode == ${MODES.perKeyResp3}
  at = at + 1
  if isResp3 then redis.setresp(3) end
  if mode == ${MODES.guard} then
    local left = tonumber(name)
    for word = at + 1, isFull and 0 or at + size do
      left = left - (tonumber(call('memory', 'usage', words[word])) or 0)
      if left < 0 then isFull = true break end
    end
  end
  if mode >= ${MODES.checked} then at, times = at + size, 0 end
  total = total + times
  for _ = 1, isFull and 0 or times do
    if mode == ${MODES.value} and (tonumber(call('memory', 'usage', words[at + 1])) or 0) > ${MAX_REPLY_BYTES} then isFull = true break end
    local reply
    local before = mode == ${MODES.increment} and call('get', words[at + 1])
    if mode < ${MODES.perKey} then reply = call(name, unpack(words, at + 1, at + size)) else
      for word = at + 1, at + size do
        local popped = call(name, words[word])
        if type(popped) == 'string' then reply = {words[word], popped}
        elseif popped and popped.err then reply = popped
        elseif popped and popped[1] then reply = {words[word], popped[1], popped[2]} end
        if reply then break end
      end
    end
    local kind = type(reply)
    if mode == ${MODES.status} and kind == 'table' and reply.ok == 'OK' then reply, kind = 1, 'number' end
    i = i + 1
    if storage == ${STORAGE.replicated} and kind == 'number' and reply < 2^53 and reply > -2^53 then stored[i] = reply
    elseif storage == ${STORAGE.nowhere} and kind == 'string' and #reply < ${ROOM_PER_WRITE} then
    else
      if (not reply or kind == 'table' and reply.err) and options:find('pop', 1, true) then return {0} end
      if not reply then reply = false
      elseif mode == ${MODES.increment} and type(reply[1]) == 'number' and math.max(math.abs(reply[1]), math.abs(reply[2])) >= 2^53 then
        local after = call('get', words[at + 1])
        if type(after) == 'string' then reply = {{after, before or '0'}} end
      elseif mode == ${MODES.counter} and kind == 'number' then
        local exact = size == 3 and call('hget', words[at + 1], words[at + 2]) or call('get', words[at + 1])
        if type(exact) == 'string' then reply = exact end
      elseif kind == 'number' and math.abs(reply) >= 2^63 then reply = string.format('%.0f', reply)
      end
      local value = reply${STORE}
      if isFull then replies[i] = reply break end
    end
    replies[i], at = reply, at + size
  end
  if isResp3 then redis.setresp(2) end
end
if isFull and i == 0 then return {0} end${MARK}`)

/** Frees the copies that Lua has made of large replies. They are not counted in `maxmemory`, and would stay for long. */
export const COLLECT_GARBAGE = 'collectgarbage()'

/**
 * Drops the delivered replies from a marker if it is given their score. Otherwise it returns all, each after its position. A
 * position alone is that of a script that wrote nothing. `{first, last, 'ran'}` gives the positions that a record covers.
 */
export const RECALL: Lua = luaOf(`
local key, drop = ARGV[1], ARGV[2]
if drop then return redis.call('zremrangebyscore', key, drop, '-1') end
local found = {}
for _, record in ipairs(redis.call('zrangebyscore', key, '-inf', '-1')) do
  if record:sub(1, ${RECEIPT.length}) ~= '${RECEIPT}' then
    local last, replies, count, unchanged = cmsgpack.unpack(record)
    count = count or table.maxn(replies)
    local before = last - count
    found[#found + 1] = {before + 1, before + count, 'ran'}
    for i, reply in pairs(replies) do found[#found + 1] = {before + i, reply} end
    for _, i in ipairs(unchanged or {}) do found[#found + 1] = {before + i} end
  end
end
local empty = redis.call('zscore', key, 'empty')
if empty then found[#found + 1] = {tonumber(empty), false} end
return found`)

/** Gives `reply`, which is what a script has thrown, the text that Redis 6.2, Valkey 9.1 or another server would give it. */
const FAILURE = `
    if type(reply) ~= 'table' then reply = 'ERR Error running script (call to f_' .. sha() .. '): ' .. tostring(reply)
    elseif reply.line then
      local name = (rawget(redis, 'VALKEY_VERSION_NUM') or 0) >= 0x090100 and '' or sha() .. ', '
      reply = tostring(reply.err) .. ' script: ' .. name .. 'on ' .. reply.source .. ':' .. reply.line .. '.'
    else reply = tostring(reply.err) end
    reply = {err = reply}`

/**
 * Defines `copy()`, which returns a reply in a form that survives cmsgpack. It throws if the reply is nested too deeply, or has
 * a boolean whose meaning the script may have changed.
 */
const copying = (mayUseResp3: boolean): string => `
local function copy(value, depth)
  local kind = type(value)
  if kind == 'string' or kind == 'number' then return value end
  if kind == 'boolean' then ${mayUseResp3 ? 'error()' : 'return value'} end
  if kind ~= 'table' then return false end
  if depth == 0 then error() end
  local result = {}
  for name, each in next, value do result[name] = copy(each, depth - 1) end
  return result
end`

/** Sets `changes` to the server's count of changes, which is the only sign of whether a script has written. */
const COUNT_CHANGES = `
  local info = redis.pcall('info', 'persistence')
  changes = type(info) == 'string' and info:match('changes_since_last_save:(%d+)')`

/**
 * Defines `run()` from the argument before the marker's, which may not compile. Redis 6.2 compiles a source as the body of a
 * function, and keeps only a function from creating globals.
 */
const COMPILE = `local source = table.remove(ARGV, #ARGV - ${MARKER_ARGS})
local function sha() return redis.sha1hex(source) end
local body = source:gsub('^#![^\\n]*', '', 1)
local isOld = not rawget(redis, 'REDIS_VERSION')
local run, problem = loadstring(isOld and 'return function() ' .. body .. '\\nend' or body, '@user_script')
if run and isOld then run = run() end
if not run then
  run = function() return {err = 'ERR Error compiling script (new function): ' .. tostring(problem)} end
end`

/**
 * Wraps a script of the application, so that it stores its reply. The source keeps its line numbers. With the option `calls`,
 * the keys and the arguments are those of several calls. Without `sha`, the wrapper takes the source as an argument, so that
 * many scripts can share it. Each call then compiles the source, which is slow but reports a syntax error as the server would.
 *
 * With the option `count`, a call that writes nothing and returns more than a number is listed as `unchanged`, and its reply is
 * stored only with the option `keep`. With `once`, the call must not run again, so it is not listed. The option `small` says
 * that the script removes no data.
 */
export const wrap = (source: string, sha?: string): Lua => {
  const line = /^#![^\n]*\n/.exec(source)?.[0] ?? ''
  const [shebang, body] = [line.replace(/\bno-writes,|,no-writes\b|\bno-writes\b/, ''), source.slice(line.length)]
  const run = sha
    ? `local KEYS, ARGV = KEYS, ARGV local run = function(...) ${body}\nend local function sha() return '${sha}' end`
    : COMPILE
  return luaOf(`${shebang}${run}${CHECK}${VARIABLES}
for i = #ARGV, #ARGV - ${MARKER_ARGS - 1}, -1 do ARGV[i] = nil end
local total, keys, args = tonumber(options:match('calls=(%d+)') or 1), KEYS, ARGV
local changes = options:find('count', 1, true)
if changes then ${REPLICATE_EFFECTS}${COUNT_CHANGES}
end
for i = 1, total do
  if total > 1 then
    KEYS = {unpack(keys, (i - 1) * #keys / total + 1, i * #keys / total)}
    ARGV = {unpack(args, (i - 1) * #args / total + 1, i * #args / total)}
  end
  local hasRun, reply = xpcall(run, __redis__err__handler)
  if not hasRun then${FAILURE}
  end
  local before, kind = changes, type(reply)
  if changes then${COUNT_CHANGES}
  end
  if reply == nil then replies[i] = cjson.null else replies[i] = reply end
  if kind == 'number' or kind == 'string' and #reply < ${ROOM_PER_WRITE - 1} and not changes then stored[i] = reply else
    local storage = options:find('small', 1, true) and ${STORAGE.ifSmall} or ${STORAGE.replicated}
    if changes and changes == before and (kind == 'string' or kind == 'table') then
      storage = options:find('keep', 1, true) and ${STORAGE.ifSmall} or ${STORAGE.nowhere}
      if not options:find('once', 1, true) then
        unchanged = unchanged or {}
        unchanged[#unchanged + 1] = i
      end
    end
${copying(source.includes('setresp'))}
    local isCopied, value = pcall(copy, reply, 14)
    if isCopied then${STORE}
    end
    if isFull then break end
  end
end
${source.includes('set_repl') ? 'redis.set_repl(redis.REPL_ALL)' : ''}
local database = options:match('db=(%d+)')
if database then redis.pcall('select', database) end${MARK}`)
}
