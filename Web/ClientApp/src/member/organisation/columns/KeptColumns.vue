<script setup lang="ts">
import { defineAsyncComponent, shallowRef } from 'vue'
import type { KeptValue } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useGet } from '@/shared/reading/useGet'

/** The further columns of the roster that are kept about a member, if any. Its page needs the words of `columns`. */
const props = defineProps<{ member: string }>()
const CorrectColumn = defineAsyncComponent(() => import('./CorrectColumn.vue'))
const { data, refusal, load } = useGet('/api/members/{id}/columns', () => ({ id: props.member }))
const correcting = shallowRef<KeptValue>()

function changed() {
  correcting.value = undefined
  void load()
}
</script>

<template>
  <RefusalNote :refusal="refusal" />
  <section
    v-if="data?.values.length"
    class="stack"
    :aria-label="$t('columns.title')"
    data-testid="kept-columns"
  >
    <p class="small quiet">{{ $t('columns.title') }}</p>
    <dl class="facts">
      <div v-for="it in data.values" :key="it.heading">
        <dt>{{ it.heading }}</dt>
        <dd>
          {{ it.text }}
          <button
            v-if="data.keeper"
            type="button"
            class="link small"
            :aria-label="$t('columns.correctOf', { heading: it.heading })"
            data-testid="kept-correct"
            @click="correcting = it"
          >
            {{ $t('columns.correct') }}
          </button>
        </dd>
      </div>
    </dl>
    <CorrectColumn
      v-if="correcting && data.keeper"
      :member="member"
      :value="correcting"
      :keeper="data.keeper"
      @changed="changed"
      @close="correcting = undefined"
    />
  </section>
</template>

<style scoped src="@/shared/pages/facts.css" />
