import type zh from './words.zh'

const words: typeof zh = {
  title: 'Appeal',
  lead: 'You can appeal against a decision about you, however old it is. The level above the body that made it reviews it, without anybody who took part.',
  none: 'The hub holds no decision that you could appeal against. Below you can type in one that was made elsewhere, such as a sanction or an appraisal.',
  elsewhere:
    'For a hidden message, appeal on the message itself. For a wrong figure, use the button beside the figure.',
  deciderReads:
    'Once the appeal is accepted, the person who decided reads it with your name, and has to explain.',
  file: 'Appeal',
  filed: 'You have appealed: see how it stands',
  addGrounds: 'Add your grounds (you can also do that later)',
  grounds: 'Your grounds',
  other: 'Appeal another decision',
  kind: 'Kind of decision',
  body: 'Body that decided',
  day: 'Date of the decision',
  subject: 'What was decided',
  names: 'Who took part (optional; they will not review it)',
  decision: 'The decision',
  made: '{body}, {day}',
  reason: 'Reason: {reason}',
  dueBy: 'The review has to be decided by {day}.',
  decisions: {
    sanction: 'Sanction',
    appraisal: 'Appraisal',
    other: 'Other decision',
    dismissal: 'Dismissed as {what}',
    grade: 'Grade in the evaluation: {what}',
    certificate: 'Certificate for “{what}” revoked',
    transfer: 'Transfer to {what} returned',
    card: 'Activity card for {what} refused',
    dues: '{what} refused',
    correction: 'Correction of the {what} refused',
    lesson: 'Lesson “{what}” not released',
  },
  what: {
    grade: { qualified: 'qualified', basicallyQualified: 'basically qualified', unqualified: 'unqualified' },
    dues: {
      relief: 'Relief from dues',
      quarterly: 'Quarterly payment of dues',
      late: 'Late payment of dues',
      abroad: 'Pause of dues while abroad',
    },
    correction: {
      name: 'name',
      phone: 'phone number',
      joined: 'date of joining',
      category: 'category',
      relation: 'membership relation',
      staffNumber: 'staff number',
    },
  },
  states: {
    holds: 'The decision still holds.',
    suspended: 'The decision is suspended.',
    annulled: 'The decision has been annulled.',
  },
  outcomes: { upheld: 'Upheld', changed: 'Changed', annulled: 'Annulled', sentBack: 'Sent back' },
  parts: { explained: 'Has explained' },
  steps: { suspend: 'suspended the decision' },
  do: { suspend: 'Suspend', extend: 'Extend' },
  hints: {
    suspend:
      'Until you answer, the decision does not apply: a post or a certificate is given back, and a grade is left out. It applies again unless you annul it.',
    extend: 'This adds 30 calendar days, and can be done once.',
  },
  why: 'Reason',
}

export default words
