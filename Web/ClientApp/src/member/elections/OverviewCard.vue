<script setup lang="ts">
import { useFormat } from '@/shared/format/useFormat'

defineProps<{
  title: string
  lead: string
  rows: { to: string; what: string; when: number; stage: string; running: boolean }[]
  /** The word on the button that starts one, if the reader may. */
  start?: string | false
}>()
const emit = defineEmits<{ start: [] }>()
const { t, date } = useFormat()
</script>

<template>
  <section class="card stack">
    <div class="spread">
      <h2>{{ title }}</h2>
      <button
        v-if="start"
        type="button"
        class="button slim"
        :data-testid="`${$attrs['data-testid']}-start`"
        @click="emit('start')"
      >
        {{ start }}
      </button>
    </div>
    <p class="small quiet">{{ lead }}</p>
    <p v-if="!rows.length" class="quiet">{{ t('elections.none') }}</p>
    <ul v-else class="list">
      <li v-for="it in rows" :key="it.to">
        <RouterLink class="link" :to="it.to">{{ it.what }}</RouterLink>
        <p class="row small quiet">
          <span class="tag" :class="{ ink: it.running }">{{ it.stage }}</span>{{ date(it.when) }}
        </p>
      </li>
    </ul>
    <slot />
  </section>
</template>
