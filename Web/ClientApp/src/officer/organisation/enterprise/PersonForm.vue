<script setup lang="ts">
import { computed, ref } from 'vue'
import type { DeclareMember } from '@/shared/api/schema'
import type { Category } from '@/shared/api/wire'
import { vFault } from '@/shared/components/faults'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { digitsOf } from '@/shared/format/number'
import { useFormat } from '@/shared/format/useFormat'
import { useForm } from '@/shared/forms/useForm'

/** Names a person: by name and registration number, where the person has one. What was typed is sent, never shown again. */
const props = defineProps<{
  required?: boolean
  categories?: readonly Category[]
  send: (person: Required<DeclareMember>) => Promise<unknown>
}>()
const emit = defineEmits<{ done: []; close: [] }>()
const LENGTH = 19
const { t, term } = useFormat()
const name = ref('')
const number = ref('')
const category = ref<Category>(props.categories?.[0] ?? 'full')
const digits = computed(() => digitsOf(number.value))
const short = computed(() => digits.value.length !== LENGTH && (props.required || !!digits.value))

const { busy, refusal, submit, attach } = useForm(async () => {
  await props.send({
    name: name.value.trim(),
    number: digits.value,
    category: category.value,
  })
  name.value = number.value = ''
  emit('done')
})
</script>

<template>
  <form :ref="attach" class="stack" @submit.prevent="submit">
    <label class="field">
      <span>{{ t('enterprise.field.person') }}</span>
      <input v-model="name" class="input" maxlength="60" required data-testid="person-name" />
    </label>
    <label class="field">
      <span>{{ t(required ? 'enterprise.field.number' : 'enterprise.field.numberOptional') }}</span>
      <input
        v-model="number"
        v-fault="short && t('signIn.numberWhole')"
        class="input"
        inputmode="numeric"
        maxlength="30"
        data-testid="person-number"
      />
    </label>
    <label v-if="categories" class="field">
      <span>{{ t('enterprise.field.category') }}</span>
      <select v-model="category" class="input" data-testid="person-category">
        <option v-for="it in categories" :key="it" :value="it">{{ term('category', it) }}</option>
      </select>
    </label>
    <RefusalNote :refusal="refusal" />
    <div class="row">
      <button class="button slim" :aria-busy="busy" data-testid="person-submit">
        {{ t('act.save') }}
      </button>
      <button type="button" class="button slim" data-testid="person-cancel" @click="emit('close')">
        {{ t('act.cancel') }}
      </button>
    </div>
  </form>
</template>
