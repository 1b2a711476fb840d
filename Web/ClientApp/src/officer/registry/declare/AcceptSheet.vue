<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { acceptDeclaration, find, type DeclarationLine } from '@/member/organisation/rights/api'
import type { Category, Relation } from '@/shared/api/wire'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useReader } from '@/shared/reading/useReader'

/** Takes a person into a branch, in the standing that the officer has seen proof of. */
const props = defineProps<{ line: DeclarationLine }>()
const emit = defineEmits<{ close: []; done: []; answer: [] }>()
const CATEGORIES: Category[] = ['full', 'probationary', 'candidate', 'activist', 'applicant', 'guest']
const RELATIONS: Relation[] = ['unknown', 'temporaryLetter', 'pocket']
const { t, term } = useFormat()
const words = ref('')
const branch = ref('')
const category = ref<Category>(props.line.category)
const relation = ref<Relation>('unknown')

const { data, failure: fault, load: search } = useReader(() => find('organisation', words.value.trim(), ''))
const branches = computed(
  () => data.value?.items.filter((it) => ['branch', 'jointBranch', 'group'].includes(it.sort)) ?? [],
)
watch(branches, (found) => (branch.value = found[0]?.id ?? ''))

async function submit() {
  await acceptDeclaration(props.line.id, {
    branch: branch.value,
    category: category.value,
    relation: relation.value,
  })
  emit('done')
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('declare.acceptOf', { name: line.name })"
    :confirm="t('declare.accept')"
    testid="accept-confirm"
    foot="wide"
    :fault="fault"
    :run="submit"
    @close="emit('close')"
  >
    <p v-if="line.note" class="quiet">{{ line.note }}</p>
    <div class="field">
      <label for="accept-words">{{ t('declare.branch') }}</label>
      <div class="line">
        <input
          id="accept-words"
          v-model="words"
          class="input"
          data-testid="accept-words"
          @keydown.enter.prevent="search"
        />
        <button type="button" class="button" data-testid="accept-search" @click="search">
          {{ t('find.go') }}
        </button>
      </div>
      <select
        v-model="branch"
        class="input"
        required
        :aria-label="t('declare.branch')"
        data-testid="accept-branch"
      >
        <option v-for="it in branches" :key="it.id" :value="it.id">
          {{ it.name }}{{ it.line ? ` · ${it.line}` : '' }}
        </option>
      </select>
    </div>
    <template v-if="!line.member">
      <Field v-model="category" :label="t('declare.category')" optional>
        <option v-for="it in CATEGORIES" :key="it" :value="it">{{ term('category', it) }}</option>
      </Field>
      <Field v-model="relation" :label="t('declare.relation')" optional :hint="t('declare.relationLine')">
        <option v-for="it in RELATIONS" :key="it" :value="it">{{ term('relation', it) }}</option>
      </Field>
    </template>
    <template #also>
      <button type="button" class="button wide" data-testid="declaration-answer" @click="emit('answer')">
        {{ t('declare.answerOnly') }}
      </button>
    </template>
  </FormSheet>
</template>

<style scoped>
.line {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: 8px;
}
</style>
