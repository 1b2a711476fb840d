<template>
  <p class="small" data-testid="trial-line">{{ $t('now.trial') }}</p>
</template>

<style scoped>
p {
  max-width: none;
  padding: 4px 16px;
  background: var(--ochre-soft);
  color: var(--ochre);
  text-align: center;
}
</style>
