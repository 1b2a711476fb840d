<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { DuesRequest } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { inNameOrder } from '@/shared/pages/people'

/** Confirms many locked accounts at once, as after a meeting at which everybody signed in. */
const props = defineProps<{ requests: readonly DuesRequest[] }>()
const emit = defineEmits<{ done: [] }>()
const { t } = useFormat()
const open = ref(false)
const ticked = ref<string[]>([])
const checks = computed(() =>
  inNameOrder(
    props.requests.filter((it) => it.kind === 'identity').map(({ id, name }) => ({ id, name: name ?? '' })),
  ),
)
const ids = computed(() => checks.value.map((it) => it.id).filter((it) => ticked.value.includes(it)))
const all = computed({
  get: () => ids.value.length === checks.value.length,
  set: (on) => (ticked.value = on ? checks.value.map((it) => it.id) : []),
})

async function confirm() {
  await post('/api/identity-checks', { ids: ids.value })
  open.value = false
  emit('done')
}
</script>

<template>
  <button
    v-if="checks.length > 1"
    type="button"
    class="button"
    data-testid="identity-many"
    @click="open = true"
  >
    {{ t('funds.identity.many', { n: checks.length }) }}
  </button>
  <FormSheet
    v-if="open"
    :title="t('dues.requests.identity')"
    :confirm="t('funds.identity.confirm', { n: ids.length })"
    testid="identity-confirm"
    :blocked="!ids.length"
    :run="confirm"
    @close="open = false"
  >
    <p class="small quiet">{{ t('funds.identity.line') }}</p>
    <div class="choices">
      <label class="choice">
        <input v-model="all" type="checkbox" data-testid="identity-all" /><span>{{
          t('funds.identity.all')
        }}</span>
      </label>
      <label v-for="it in checks" :key="it.id" class="choice">
        <input v-model="ticked" type="checkbox" :value="it.id" /><span>{{ it.name }}</span>
      </label>
    </div>
  </FormSheet>
</template>
