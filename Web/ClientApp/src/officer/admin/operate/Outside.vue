<script setup lang="ts">
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useReader } from '@/shared/reading/useReader'
import { readMessagePolicy } from './api'
import MessagePolicy from './MessagePolicy.vue'

/** What messages to phones may do, and what keeps the hub from working. */
const { t, say } = useFormat()
const { data, refusal, load } = useReader(readMessagePolicy)
</script>

<template>
  <template v-if="data">
    <MessagePolicy :outside="data" @change="load" />
    <section v-if="data.troubles.length" class="card stack">
      <h2>{{ t('operate.troubles') }}</h2>
      <ul class="list">
        <li v-for="it in data.troubles" :key="it.key">{{ say(it) }}</li>
      </ul>
    </section>
  </template>
  <StateBlock v-else-if="refusal" class="card" :refusal="refusal" retry @retry="load" />
</template>
