<script setup lang="ts">
import { computed } from 'vue'
import type { KindOffer } from '@/shared/api/schema'
import type { GatheringType } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'

/** The kinds of meeting on offer, and why the others aren't. */
const props = defineProps<{ kinds: KindOffer[] }>()
const type = defineModel<GatheringType>({ required: true })
const { t, term, say } = useFormat()
const offered = computed(() => props.kinds.filter((it) => !it.refusal))
const refused = computed(() => props.kinds.filter((it) => it.refusal))
</script>

<template>
  <fieldset>
    <legend class="legend">{{ t('summon.type') }}</legend>
    <div class="choices">
      <label v-for="it in offered" :key="it.type" class="choice">
        <input
          v-model="type"
          type="radio"
          name="type"
          :value="it.type"
          :data-testid="`summon-kind-${it.type}`"
        />
        <span>{{ term('type', it.type) }}</span>
      </label>
    </div>
    <details v-if="refused.length" class="fold small" data-testid="summon-not-offered">
      <summary class="quiet">{{ t('summon.notOffered') }}</summary>
      <p v-for="it in refused" :key="it.type">
        <b>{{ term('type', it.type) }}</b> <span class="quiet">{{ say(it.refusal!) }}</span>
      </p>
    </details>
  </fieldset>
</template>

<style scoped>
legend {
  padding: 0;
}
p {
  padding-block: 4px;
}
</style>
