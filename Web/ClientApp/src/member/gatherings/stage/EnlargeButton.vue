<template>
  <button type="button" class="icon" :aria-label="$t('stage.enlarge')" data-testid="slide-enlarge">
    <svg viewBox="0 0 24 24" aria-hidden="true"><path d="M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5" /></svg>
  </button>
</template>

<style scoped>
svg {
  width: 1.375em;
  fill: none;
  stroke: currentColor;
  stroke-width: 1.8;
}
</style>
