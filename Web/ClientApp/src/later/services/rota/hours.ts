import type { DutyBoard, DutyHours } from '@/shared/api/schema'

/** What a form begins with. */
export const usualHours = (board: DutyBoard): DutyHours => ({
  starts: 14 * 60,
  ends: 17 * 60,
  slotMinutes: 15,
  place: '',
  ...board.rota?.hours,
})
