import { createHash } from 'node:crypto'

/** A script of this client, which is sent in full the first time and by its hash after that. */
export interface Lua {
  readonly source: string
  readonly sha: string
}

export const sha1 = (text: string): string => createHash('sha1').update(text).digest('hex')

const luaOf = (source: string): Lua => ({ source, sha: sha1(source) })

/** A record of replies has this score plus its last position, which keeps it apart from the marker's other members. */
export const RECORDS: number = 1e15

/** The replies of one call that do not fit into this many bytes are not stored. */
export const MOST_STORED_BYTES: number = 2 ** 20

/** Lua cannot pass many more arguments to a function. */
export const MOST_WORDS = 7000

/** Redis 6.2 takes about a million words in one call, and a longer script would make any server report that it is busy. */
export const MOST_TRANSACTION_WORDS = 500_000

/** A flush takes the marker with it. The new one has this expiry until the client renews it. */
const FLUSHED_TTL_MS = 600_000

/** How {@link BATCH} runs a command. */
export const MODES = {
  plain: 0,
  counter: 1,
  /** A read whose reply is not stored. */
  unstored: 2,
  resp3: 3,
  /** A pop that tries each of its keys. */
  perKey: 4,
  perKeyResp3: 5,
  /** A blocking pop, which is not run. The user needs its permissions, because the next command stands in for it. */
  checked: 6,
} as const

/** The number of arguments that {@link CHECK} takes. */
export const MARKER_ARGS = 6

/**
 * Both kinds of script take these last arguments, and reply alike:
 *
 * - `null`: the marker does not have the expected link, so nothing has run.
 * - an error: the server refuses the marker, so nothing has run.
 * - `{ ...replies, update }`: it has run. `update` is an error if the marker could not be updated.
 *
 * The parts of a transaction share one link, so each accepts the link that an earlier part has set. The option `probe` makes
 * the check a write, which the server refuses whenever it would refuse the update.
 */
const CHECK = `
local key, link, nextLink, done, score, options = unpack(ARGV, #ARGV - ${MARKER_ARGS - 1})
local found
if options:find('probe', 1, true) then found = redis.pcall('zadd', key, 'xx', 'incr', '0', 'link')
else found = redis.pcall('zscore', key, 'link') end
if found ~= link and found ~= nextLink then return type(found) == 'table' and found end`

/** Puts `stored` into the marker, drops the records that the option `drop` names, and returns `replies`. */
const MARK = `
local record = cmsgpack.pack(score, #replies, stored)
if #record > ${MOST_STORED_BYTES} then
  local room, fitting = ${MOST_STORED_BYTES}, {}
  for i, reply in pairs(stored) do
    local size = #cmsgpack.pack(i, reply)
    if size <= room then fitting[i], room = reply, room - size end
  end
  record = cmsgpack.pack(score, #replies, fitting)
end
local added = redis.pcall('zadd', key, 'gt', nextLink, 'link', done, 'done', score, record)
if added == 3 then redis.pcall('pexpire', key, '${FLUSHED_TTL_MS}') end
local drop = options:match('drop=(%d+)')
if drop then redis.pcall('zremrangebyscore', key, '${RECORDS}', drop) end
replies[#replies + 1] = added
return replies`

/**
 * Runs commands, and stores their replies. The first argument is a plan, with three numbers for each run of like commands:
 * their mode, the number of arguments of each, and how many there are. The name and the arguments of each run follow. With
 * the option `acl` it first checks the user's permissions, as MULTI would, and replies 0 if one is missing.
 */
export const BATCH: Lua = luaOf(`if rawget(redis, 'replicate_commands') then redis.replicate_commands() end${CHECK}
local plan, call, words, unpack = cjson.decode(ARGV[1]), redis.pcall, ARGV, unpack
if options:find('acl', 1, true) then
  local at = 1
  for step = 1, #plan, 3 do
    local name, size = words[at + 1], plan[step + 1]
    at = at + 1
    for _ = 1, plan[step + 2] do
      if not redis.acl_check_cmd(name, unpack(words, at + 1, at + size)) then
        call('zadd', key, 'xx', '-1', 'link')
        return 0
      end
      at = at + size
    end
  end
  if options:find('only', 1, true) then return {0} end
end
local replies, unstored, at, count = {}, {}, 1, 0
for step = 1, #plan, 3 do
  local name, mode, size = words[at + 1], plan[step], plan[step + 1]
  local isResp3 = mode == ${MODES.resp3} or mode == ${MODES.perKeyResp3}
  at = at + 1
  if isResp3 then redis.setresp(3) end
  local times = plan[step + 2]
  if mode == ${MODES.checked} then at, times = at + size, 0 end
  for _ = 1, times do
    local reply
    if mode < ${MODES.perKey} then reply = call(name, unpack(words, at + 1, at + size)) else
      for i = at + 1, at + size do
        local popped = call(name, words[i])
        if type(popped) == 'string' then reply = {words[i], popped}
        elseif popped and popped.err then reply = popped
        elseif popped and popped[1] then reply = {words[i], popped[1], popped[2]} end
        if reply then break end
      end
    end
    count = count + 1
    if mode == ${MODES.unstored} then unstored[count] = true
    elseif mode == ${MODES.counter} and type(reply) == 'number' and (reply >= 2^53 or reply <= -2^53) then
      local exact = size == 3 and call('hget', words[at + 1], words[at + 2]) or call('get', words[at + 1])
      if type(exact) == 'string' then reply = exact end
    end
    replies[count], at = reply or false, at + size
  end
  if isResp3 then redis.setresp(2) end
end
local stored = replies
if next(unstored) then
  stored = {}
  for i = 1, count do if not unstored[i] then stored[i] = replies[i] end end
end${MARK}`)

/** Drops the delivered replies from a marker if it is given their score. Otherwise it returns all, each with its position. */
export const RECALL: Lua = luaOf(`
local key, drop = ARGV[1], ARGV[2]
if drop then return redis.call('zremrangebyscore', key, '${RECORDS}', drop) end
local found = {}
for _, record in ipairs(redis.call('zrangebyscore', key, '${RECORDS}', '+inf')) do
  local score, count, replies = cmsgpack.unpack(record)
  for i, reply in pairs(replies) do found[#found + 1] = {score - ${RECORDS} - count + i, reply} end
end
local empty = redis.call('zscore', key, 'empty')
if empty then found[#found + 1] = {tonumber(empty), false} end
return found`)

/** Gives `reply`, which is what a script has thrown, the text that Redis 6.2, Valkey 9.1 or another server would give it. */
const failure = (sha: string): string => `
    if type(reply) ~= 'table' then reply = 'ERR Error running script (call to f_${sha}): ' .. tostring(reply)
    elseif reply.line then
      local name = (rawget(redis, 'VALKEY_VERSION_NUM') or 0) >= 0x090100 and '' or '${sha}, '
      reply = tostring(reply.err) .. ' script: ' .. name .. 'on ' .. reply.source .. ':' .. reply.line .. '.'
    else reply = tostring(reply.err) end
    reply = {err = reply}`

/**
 * Stores a copy of `reply` in a form that survives cmsgpack, unless it is nested too deeply, or has a boolean whose meaning
 * the script may have changed.
 */
const copy = (mayUseResp3: boolean): string => `
    local function copy(value, depth)
      local kind = type(value)
      if kind == 'string' or kind == 'number' then return value end
      if kind == 'boolean' then ${mayUseResp3 ? 'error()' : 'return value'} end
      if kind ~= 'table' then return false end
      if depth == 0 then error() end
      local result = {}
      for name, each in next, value do result[name] = copy(each, depth - 1) end
      return result
    end
    local isCopied, result = pcall(copy, reply, 14)
    if isCopied then stored[i] = result end`

/** Defines `run()` from a source that may not compile. Redis 6.2 compiles a source as the body of a function. */
const compiling = (body: string): string => {
  let level = '='
  while (body.includes(`]${level}`)) level += '='
  return `local source = [${level}[\n${body}]${level}]
local run, problem = loadstring(source, '@user_script')
if not run then
  if not rawget(redis, 'REDIS_VERSION') then problem = select(2, loadstring('function f() ' .. source .. '\\nend', '@user_script')) end
  run = function() return {err = 'ERR Error compiling script (new function): ' .. tostring(problem)} end
end`
}

/**
 * Wraps a script of the application, so that it stores its reply. The source keeps its line numbers. With the option `calls`,
 * the keys and the arguments are those of several calls. With `isCompiledLate`, each call compiles the source, which is slow
 * but reports a syntax error as the server would.
 */
export const wrap = (source: string, sha: string, isCompiledLate: boolean): Lua => {
  const line = /^#![^\n]*\n/.exec(source)?.[0] ?? ''
  const [shebang, body] = [line.replace(/\bno-writes,|,no-writes\b|\bno-writes\b/, ''), source.slice(line.length)]
  const run = isCompiledLate
    ? compiling(shebang ? `\n${body}` : body)
    : `local KEYS, ARGV = KEYS, ARGV local run = function(...) ${body}\nend`
  return luaOf(`${shebang}${run}${CHECK}
for i = #ARGV, #ARGV - ${MARKER_ARGS - 1}, -1 do ARGV[i] = nil end
local calls, keys, args, replies, stored = tonumber(options:match('calls=(%d+)') or 1), KEYS, ARGV, {}, {}
for i = 1, calls do
  if calls > 1 then
    KEYS = {unpack(keys, (i - 1) * #keys / calls + 1, i * #keys / calls)}
    ARGV = {unpack(args, (i - 1) * #args / calls + 1, i * #args / calls)}
  end
  local hasRun, reply = xpcall(run, __redis__err__handler)
  if not hasRun then${failure(sha)}
  end
  if type(reply) == 'number' or type(reply) == 'string' then stored[i] = reply else${copy(source.includes('setresp'))}
  end
  if reply == nil then reply = cjson.null end
  replies[i] = reply
end
${source.includes('set_repl') ? 'redis.set_repl(redis.REPL_ALL)' : ''}
local database = options:match('db=(%d+)')
if database then redis.pcall('select', database) end${MARK}`)
}
