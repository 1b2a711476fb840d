<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'
import Tiles from './Tiles.vue'

/** How many of each branch came to a gathering that is over. */
const props = defineProps<{ id: string }>()
const { t } = useFormat()
const { data } = useGet('/api/gatherings/{id}/units', () => ({ id: props.id }))
const tiles = computed(() => (data.value ?? []).map((it) => ({ ...it, here: it.present })))
</script>

<template>
  <section v-if="tiles.length > 1" class="stack" data-testid="console-units">
    <h2>{{ t('units.came') }}</h2>
    <Tiles :tiles="tiles" />
  </section>
</template>

<style scoped>
h2 {
  font-size: 1rem;
}
</style>
