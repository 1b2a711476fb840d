<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { useRouter } from 'vue-router'
import { get, post } from '@/shared/api/http'
import type { StudyGroup } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'

/** Opens a gathering about the item in one of the member's groups. */
const props = defineProps<{ id: string }>()
const { t } = useFormat()
const router = useRouter()
const groups = shallowRef<StudyGroup[]>()
const node = ref('')
const { busy, refusal, submit } = useCommand(async () => {
  groups.value = await get('/api/study/groups')
  node.value = groups.value[0]?.id ?? ''
})
async function start() {
  const { gathering } = await post('/api/study/items/{id}/together', { node: node.value }, { id: props.id })
  await router.push(`/room/${gathering}`)
}
</script>

<template>
  <button type="button" class="button" :aria-busy="busy" data-testid="study-together" @click="submit">
    {{ t('study.together.title') }}
  </button>
  <RefusalNote :refusal="refusal" />
  <FormSheet
    v-if="groups?.length"
    :title="t('study.together.title')"
    :confirm="t('study.together.start')"
    testid="together-start"
    :run="start"
    @close="groups = undefined"
  >
    <Field v-model="node" :label="t('study.together.group')" optional>
      <option v-for="it in groups" :key="it.id" :value="it.id">{{ it.name }}</option>
    </Field>
    <p class="small quiet">{{ t('study.together.line') }}</p>
  </FormSheet>
  <StateBlock v-else-if="groups" role="status" :text="t('study.together.none')">
    <RouterLink class="button slim" to="/find">{{ t('study.together.find') }}</RouterLink>
  </StateBlock>
</template>
