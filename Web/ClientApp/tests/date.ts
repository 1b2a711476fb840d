/** The same moment as the hub's tests begin at (`Testing/TestDate.cs`). From there the time runs on. */
const START = Date.parse('2026-11-18T10:00+08:00')

const MachineDate = Date.prototype.constructor as DateConstructor
const shift = START - MachineDate.now()

// Not Vitest's fake clock, which any test's `vi.useRealTimers()` would take away.
function TestDate(...parts: unknown[]) {
  return Reflect.construct(MachineDate, parts.length ? parts : [Date.now()], new.target) as Date
}
const { prototype, parse, UTC } = MachineDate
Object.assign(TestDate, { prototype, parse, UTC, now: () => MachineDate.now() + shift })
Object.assign(globalThis, { Date: TestDate })

export {}
