import type zh from './words.zh'

const words: typeof zh = {
  title: 'Slides',
  tools: 'Slides and groups',
  gone: 'This page was removed or has expired.',
  loading: 'Loading the page…',
  pageOfDeck: '{name}, page {n}',
  page: 'Page {n} of {of}',
  pages: 'Pages: {n}',
  previous: 'Previous page',
  next: 'Next page',
  follow: 'Follow',
  enlarge: 'Full screen',
  zoom: 'Zoom in',
  fit: 'Whole page',
  present: 'Show slides',
  change: 'Change',
  prepare: 'Prepare slides',
  prepareHint: 'Add them now, and show them with one tap on the day.',
  add: 'Choose a file',
  formats:
    'A PDF or a picture, up to 100 MB and 300 pages. PowerPoint and Word work if the hub has LibreOffice.',
  tooLarge: 'The file is larger than 100 MB. Compress its pictures, or split it.',
  converting: 'Converting…',
  converted: 'Converted {n} of {of} pages',
  preview: 'Preview',
  show: 'Show',
  clear: 'Take off',
  remove: 'Remove',
  removeAsk: 'Nobody will be able to see these slides any more.',
  from: {
    paper: 'Choose a meeting paper',
    item: 'Choose a study item',
  },
  conference: {
    title: 'Video conference',
    join: 'Join the video conference',
    stays: '{host}; you keep your seat',
    field: 'The link, or the whole invitation',
    hint: 'Only people with a seat see it. Save it empty to remove it.',
  },
}
export default words
