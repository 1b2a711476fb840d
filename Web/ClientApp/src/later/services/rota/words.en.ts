import type zh from './words.zh'

const words: typeof zh = {
  title: 'Duty',
  node: 'Organisation',
  rule: 'Next is the agency with the fewest duties in the past 12 months, then the one whose last duty was longest ago, then the first in the directory. Days are dealt 8 weeks ahead, without public holidays.',
  noAgencies: 'Your organisation’s directory has no agencies yet. Add them before you plan duty.',
  none: 'There is no duty in the coming weeks.',
  plan: 'Plan the rota',
  weekdays: 'Days of the week',
  weekday: {
    0: 'Sun',
    1: 'Mon',
    2: 'Tue',
    3: 'Wed',
    4: 'Thu',
    5: 'Fri',
    6: 'Sat',
  },
  planRule:
    'Saving deals the coming days anew, except those that were booked or swapped. With no day chosen, the rota rests.',
  add: 'Add a day',
  agency: 'Agency',
  day: 'Day',
  starts: 'From',
  ends: 'To',
  slotMinutes: 'Minutes for each slot',
  place: 'Place',
  booked: '{n} of {of} booked',
  visitors: 'Who comes',
  ready: '{n} of {of} papers ready',
  number: 'Booking number {number}',
  byNumber:
    'Where there is no name, ask for the booking number at the counter. A no-show that you enter counts, but is not shown when you come back.',
  withheld:
    '1 more appointment is shown only to the agency. | {n} more appointments are shown only to the agency.',
  enter: 'Enter no-show',
  takeBack: 'Take back',
  disputed: 'No-show, disputed',
  states: {
    noShow: 'No-show',
    lifted: 'No-show lifted',
  },
  swap: 'Swap',
  swapWith: 'Swap it for',
  agree: 'Agree to swap',
  noSwap: 'No swap',
  who: 'Who agreed at {name}',
  swapRule:
    'The days are swapped once both agencies agree. Appointments on both are then called off, and those who booked are told at once.',
  asked: '{name} ({who}) offers {day} in exchange.',
  asking: '{who} has agreed to take {day} instead. {name} has yet to agree.',
  cancel: 'Cancel the day',
  reason: 'Reason',
  cancelRule: 'Those who booked are told at once, with this reason.',
  toParts: 'Requests to answer',
  toDirectory: 'Directory of agencies',
  toVenues: 'Venues and requests for them',
  toCircle: '15-minute circle',
}

export default words
