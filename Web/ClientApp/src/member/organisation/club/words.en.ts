import type zh from './words.zh'

const words: typeof zh = {
  title: 'Life groups',
  activity: '{year}: {all} activities, {own} of the organisation and {clubs} of its life groups',
  none: 'No life groups are linked yet.',
  held: '{n} count this year',
  last: 'latest {d}',
  link: 'Link a life group',
  lead: "Once linked, the life group's gatherings count as activities of this organisation. The life group must have a member from this organisation, and its leader can unlink it at any time.",
  words: 'Name or topic',
  search: 'Search',
  nothing: 'No life group was found.',
  take: 'Link',
  end: 'Unlink',
  endAsk: 'Future gatherings of “{name}” no longer count for “{branch}”. Past ones still do.',
  branches: 'Counts as activity of',
  since: 'since {d}',
}
export default words
