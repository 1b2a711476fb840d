import { requestId } from '@/shared/live/ids'
import { RefusedError, SAVED_BEFORE, SAVED_OTHERWISE, isDoubtful, refusalOf } from '../refusal'
import { prompts, type Command, type Earlier, type Offer, type Reply } from './command'
import { confirmed, sentOnce } from './confirm'
import { differences } from './differences'
import { idOfPress, presses } from './press'
import { giveBack, settle, take, type Unsettled } from './unsettled'

/** Later than this, the same content may be meant a second time. */
const RETRY_WITHIN_MS = 10 * 60_000

/**
 * Stores a command once, and resolves only if this version is the stored one, or the person chose to go on with the
 * stored one. After a lost answer the next command to the same place takes over the id.
 */
export async function deliver(sent: Command): Promise<unknown> {
  const command = { ...sent, shown: presses[0]?.shown }
  const own = idOfPress(command.place, command.content)
  let slot = take(command.place, own.id)
  try {
    let reply = await send(command, slot)
    if (isEarlier(reply, command, slot)) {
      const stored = command.isFile ? undefined : await findStored(slot, command)
      const isOnlyOne = !!command.makes && command.makes === (stored?.version ?? slot.versions[0])?.makes
      const earlier = {
        isSame: reply.repeat === 'same',
        stored: stored ? differences(stored.version, command) : [],
        present: stored ? differences(command, stored.version) : [],
      }
      // Going on leads to what was made. Other pages would go on to report the present version as stored.
      const leadsThere = !!(stored?.reply.answer as { id?: string } | undefined)?.id
      const taken =
        !isOnlyOne && (await ask({ ...earlier, offers: leadsThere ? ['stored', 'both'] : ['both'] }))
      if (taken === 'stored') reply = stored!.reply
      if (taken === 'both') {
        settle(slot)
        slot = take(command.place, requestId())
        reply = await send(command, slot)
      }
      // Even a new id stores nothing where the hub knows the thing by something else, such as a visitor's code.
      if (isOnlyOne || reply.repeat === 'changed' || reply.repeat === 'unknown') {
        await ask({ ...earlier, offers: stored ? ['stored'] : [] })
        reply = stored!.reply
      }
    }
    own.id = slot.id
    settle(slot)
    return reply.answer
  } finally {
    giveBack(slot)
  }
}

async function send(command: Command, slot: Unsettled): Promise<Reply> {
  const doubt = () => void (slot.versions.includes(command) || slot.versions.push(command))
  try {
    const once = () => command.send(slot.id)
    return await (command.isFile ? sentOnce(once) : confirmed(once, doubt))
  } catch (error) {
    const refusal = refusalOf(error)
    if (refusal.rule === SAVED_OTHERWISE.rule) return { answer: undefined, repeat: 'changed' }
    if (isDoubtful(refusal)) doubt()
    throw error
  }
}

/** Whether the answer is that of an earlier command, which the person may not mean. */
function isEarlier({ repeat }: Reply, command: Command, slot: Unsettled): boolean {
  // Joining, leaving and joining again are three commands.
  if (repeat === 'same') return !command.makes && Date.now() - slot.at > RETRY_WITHIN_MS
  if (repeat !== 'unknown') return repeat === 'changed'
  const present = JSON.stringify(command.content)
  return !!slot.isFromEarlierLoad || slot.versions.some((it) => JSON.stringify(it.content) !== present)
}

/** The id is taken, so sending its versions again stores nothing, and the hub recognises the one that it has. */
async function findStored(slot: Unsettled, present: Command) {
  // Without a request id, another thing of the same kind would be made by its repeat.
  for (const version of slot.versions.filter((it) => it.makes === present.makes)) {
    const reply = await version.send(slot.id).catch(() => undefined)
    if (reply && (reply.repeat ?? 'same') === 'same') return { version, reply }
  }
}

async function ask(earlier: Earlier): Promise<Offer> {
  const taken = await prompts.earlier?.(earlier)
  if (!taken) throw new RefusedError(earlier.isSame ? SAVED_BEFORE : SAVED_OTHERWISE, 409)
  return taken
}
