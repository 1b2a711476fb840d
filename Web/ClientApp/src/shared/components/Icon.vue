<script setup lang="ts">
/** Line icons on a 24 grid, drawn here so that no icon font has to be loaded. */
const PATHS = {
  now: 'M13 3 5 13.5h5.5L10 21l8.5-11H13z',
  today: 'M4 6.5h16V20H4zM4 10.5h16M8 3.5v4M16 3.5v4M9 15.2l2.2 2.2 4-4.2',
  book: 'M12 6.5c-2-1.6-4.8-2-8-2V18c3.2 0 6 .4 8 2 2-1.6 4.8-2 8-2V4.5c-3.2 0-6 .4-8 2zM12 6.5V20',
  people:
    'M9 11.5a3.5 3.5 0 1 0 0-7 3.5 3.5 0 0 0 0 7zM2.5 19.5c.5-3.4 3.2-5.3 6.5-5.3s6 1.9 6.5 5.3M15.5 4.8a3.5 3.5 0 0 1 0 6.4M18 14.8c2 .8 3.2 2.5 3.5 4.7',
  hall: 'M3 18.5a9 9 0 0 1 18 0M7.5 18.5a4.5 4.5 0 0 1 9 0M3 18.5h18',
  grid: 'M4 4h6v6H4zM14 4h6v6h-6zM4 14h6v6H4zM14 14h6v6h-6z',
  inbox: 'M4 13.5 6.5 5h11l2.5 8.5V19H4zM4 13.5h4.5l1 2.5h5l1-2.5H20',
  ledger: 'M6 3.5h12v17H6zM9.5 8h5M9.5 12h5',
  tree: 'M9.5 4h5v4h-5zM4 16h5v4H4zM15 16h5v4h-5zM12 8v4M6.5 16v-4h11v4',
  sliders: 'M4 8h16M4 16h16M15 5.5v5M9 13.5v5',
  list: 'M8 6.5h12M8 12h12M8 17.5h12M4 6.5h.01M4 12h.01M4 17.5h.01',
  card: 'M3.5 6h17v12h-17zM3.5 10h17M7 14.5h3',
  screen: 'M3.5 5h17v11h-17zM9 20h6M12 16v4',
  eye: 'M2.5 12S6 5.5 12 5.5 21.5 12 21.5 12 18 18.5 12 18.5 2.5 12 2.5 12zM12 15a3 3 0 1 0 0-6 3 3 0 0 0 0 6z',
  me: 'M12 12a4 4 0 1 0 0-8 4 4 0 0 0 0 8zM4.5 20.5c.6-3.8 3.7-6 7.5-6s6.9 2.2 7.5 6',
  back: 'M15 5l-7 7 7 7',
  picture: 'M4 5h16v14H4zM4 16l5-5 4 4 3-3 4 4M15.5 9.5h.01',
  send: 'M4 12 20 4l-5 16-3.5-6.5z',
  close: 'M6 6l12 12M18 6 6 18',
  mic: 'M12 15a3.5 3.5 0 0 0 3.5-3.5v-5a3.5 3.5 0 0 0-7 0v5A3.5 3.5 0 0 0 12 15zM5.5 11.5a6.5 6.5 0 0 0 13 0M12 18v3',
  micOff:
    'M12 15a3.5 3.5 0 0 0 3.5-3.5v-5a3.5 3.5 0 0 0-7 0v5A3.5 3.5 0 0 0 12 15zM5.5 11.5a6.5 6.5 0 0 0 13 0M12 18v3M4 3l16 18',
  ask: 'M4 5h16v11h-9l-5 4v-4H4zM9 10.5h.01M12 10.5h.01M15 10.5h.01',
  reply: 'M10 7 4 12l6 5v-3.2c5 0 8 1.2 10 4.2-.6-5-3.6-8.6-10-9z',
  more: 'M6 12h.01M12 12h.01M18 12h.01',
  down: 'M12 5v14M6 13l6 6 6-6',
  check: 'M5 12.5l4.5 4.5L19 7.5',
  chevron: 'M9 5l7 7-7 7',
  hand: 'M8 12V5.5a1.5 1.5 0 0 1 3 0V11M11 10.500V4a1.500 1.500 0 0 1 3 0v6.500M14 10.500V5.500a1.500 1.500 0 0 1 3 0V14c0 4-2.500 6.500-6 6.500S6.500 19 5 16l-1.500-3a1.500 1.500 0 0 1 2.600-1.400L8 14',
  up: 'M12 19V5M6 11l6-6 6 6',
  plus: 'M12 5v14M5 12h14',
  search: 'M10.5 17.5a7 7 0 1 0 0-14 7 7 0 0 0 0 14zM15.500 15.500 20.500 20.500',
  bell: 'M6 16.5V11a6 6 0 0 1 12 0v5.5l1.500 2h-15zM10 21h4',
  bellOff: 'M6 16.5V11a6 6 0 0 1 12 0v5.5l1.500 2h-15zM10 21h4M4 4l16 16',
} as const
defineProps<{ name: keyof typeof PATHS }>()
</script>

<template>
  <svg viewBox="0 0 24 24" aria-hidden="true"><path :d="PATHS[name]" /></svg>
</template>

<style scoped>
svg {
  width: 1.375em;
  height: 1.375em;
  flex: none;
  fill: none;
  stroke: currentColor;
  stroke-width: 1.8;
  stroke-linecap: round;
  stroke-linejoin: round;
}
</style>
