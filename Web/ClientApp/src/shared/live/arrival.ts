import type { Microphone } from '@/shared/api/schema'
import type { Hello, Joined } from '@/shared/api/wire'
import type { LiveConnection, Wire } from './connection'
import { leaveCrowd, seatedAmong } from './crowd'

/** What the hub has sent to a listener whose page is not ready for it yet. */
export interface EarlySound {
  open: Microphone[]
  bytes: number
}

/** A seat that is older was taken on an earlier visit. */
const JUST_SEATED_MS = 1_000

/**
 * The first way into a meeting: one call that takes the seat and asks for sound, and on a new connection greets the hub
 * as well. It is tried once. After any failure the room joins as it does after a reconnect.
 */
export class Arrival {
  private isTried = false
  private answer?: Joined
  private isListening = false
  private readonly sound: EarlySound = { open: [], bytes: 0 }
  private readonly offs: (() => void)[]

  constructor(
    private readonly id: string,
    private readonly connection: LiveConnection,
    private readonly wantsSound: boolean,
  ) {
    connection.greeter = this.greet
    this.offs = [
      connection.on('microphones', ({ g, open }) => g === id && (this.sound.open = open)),
      connection.on(
        'sound',
        (it) => (this.sound.bytes += typeof it === 'string' ? atob(it).length : it.byteLength),
      ),
    ]
  }

  /** The answer for the room's first join, and undefined for every later one. */
  take(): Joined | Promise<Joined> | undefined {
    if (!this.isTried) return this.ask(this.connection)
    const { answer } = this
    this.answer = undefined
    // A new seat has no sound.
    if (!answer) this.stop()
    return answer
  }

  /** For whatever plays the room from now on. Undefined where it has to ask for sound itself. */
  takeSound(): EarlySound | undefined {
    const sound = this.isListening ? this.sound : undefined
    this.stop()
    return sound
  }

  stop(): void {
    this.isListening = false
    if (this.connection.greeter === this.greet) this.connection.greeter = undefined
    for (const off of this.offs) off()
  }

  private readonly greet = async (wire: Wire, hello: object): Promise<Hello | undefined> => {
    this.answer = this.isTried ? undefined : await this.ask(wire, hello)
    return this.answer?.hello
  }

  private async ask(via: Pick<Wire, 'invoke'>, hello?: object): Promise<Joined> {
    this.isTried = true
    let answer: Joined | undefined
    try {
      answer = (await via.invoke('Arrive', this.id, {
        hello,
        listen: this.wantsSound ? 'binary' : null,
      })) as Joined
      this.isListening = !!answer.listening
      return answer
    } finally {
      if (answer?.hello && answer.hello.serverAt - answer.you.since! < JUST_SEATED_MS)
        seatedAmong(answer.snapshot!.counts.expected)
      else leaveCrowd()
    }
  }
}
