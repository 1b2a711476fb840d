<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { summon } from '@/shared/api/gatherings'
import Field from '@/shared/forms/Field.vue'
import type { VirtualView } from './api'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNowStore } from '@/shared/stores/now'

/** A gathering called by any member: opens at once, and who summons keeps order in it. */
const props = defineProps<{ view: VirtualView }>()
const emit = defineEmits<{ close: [] }>()
const LENGTHS = [15, 30, 60]
const TYPES = ['flash', 'lesson', 'themeDay'] as const
const { t, term, count } = useFormat()
const router = useRouter()
const now = useNowStore()
const topic = ref(props.view.topic)
const type = ref<(typeof TYPES)[number]>('flash')
const minutes = ref(30)

async function submit() {
  const brief = await summon({
    node: props.view.id,
    subtree: false,
    type: type.value,
    topic: topic.value.trim(),
    minutes: minutes.value,
  })
  now.put(brief)
  await router.push(`/room/${brief.id}`)
}
</script>

<template>
  <FormSheet
    :title="t('virtual.summon')"
    :confirm="t('virtual.summonGo', { n: count(view.members ?? 0) })"
    testid="virtual-summon-go"
    draft
    :run="submit"
    @close="emit('close')"
  >
    <div class="choices">
      <label v-for="it in TYPES" :key="it" class="choice">
        <input v-model="type" type="radio" name="type" :value="it" />
        <span>{{ term('type', it) }}</span>
      </label>
    </div>
    <Field
      v-model="topic"
      :label="t('virtual.summonTopic')"
      limit="SummonRequest.topic"
      testid="virtual-summon-topic"
    />
    <fieldset>
      <legend class="sr-only">{{ t('common.minutes', { n: '' }) }}</legend>
      <div class="choices">
        <label v-for="it in LENGTHS" :key="it" class="choice">
          <input v-model="minutes" type="radio" name="minutes" :value="it" />
          <span>{{ t('common.minutes', { n: it }) }}</span>
        </label>
      </div>
    </fieldset>
  </FormSheet>
</template>
