<script setup lang="ts">
import { ref } from 'vue'
import { changeEnterprise, type Declaration, type EnterprisePage } from './api'
import type { DeclareMember } from '@/shared/api/schema'
import type { Category } from '@/shared/api/wire'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import OtherCause from '@/officer/supervision/contacts/OtherCause.vue'
import PersonForm from './PersonForm.vue'

/** Whom the enterprise has declared. */
const props = defineProps<{ page: EnterprisePage }>()
const emit = defineEmits<{ done: [] }>()
const CATEGORIES: readonly Category[] = ['full', 'probationary', 'disciplined', 'activist', 'applicant']
const { t, term, count } = useFormat()
const adding = ref(false)
const leaving = ref<Declaration>()
const otherCause = ref(false)
const add = (person: DeclareMember) => changeEnterprise(props.page.enterprise.id, 'declare', person)
const withdraw = () =>
  changeEnterprise(props.page.enterprise.id, 'withdraw', {
    id: leaving.value?.id,
    otherCause: otherCause.value,
  }).then(() => emit('done'))
</script>

<template>
  <section class="card stack">
    <div class="spread">
      <h2>{{ t('enterprise.declared.title') }}</h2>
      <button
        v-if="page.mayChange && !adding"
        type="button"
        class="button slim"
        data-testid="declare-open"
        @click="adding = true"
      >
        {{ t('enterprise.declared.add') }}
      </button>
    </div>
    <p class="small quiet" data-testid="declared-counts">
      {{ t('enterprise.counts', { party: count(page.enterprise.party), full: count(page.enterprise.full) }) }}
    </p>
    <PersonForm
      v-if="adding"
      :categories="CATEGORIES"
      :send="add"
      @done="emit('done')"
      @close="adding = false"
    />
    <p v-if="!page.declared.length" class="quiet">{{ t('enterprise.declared.none') }}</p>
    <ul v-else class="list" data-testid="declared-list">
      <li v-for="it in page.declared" :key="it.id" class="spread">
        <span> {{ it.name }} <span class="small quiet">{{ term('category', it.category) }}</span> </span>
        <span class="row">
          <span class="tag" :class="{ pine: it.here }">{{
            t(`enterprise.declared.${it.here ? 'here' : it.linked ? 'linked' : 'unlinked'}`)
          }}</span>
          <button
            v-if="page.mayChange"
            type="button"
            class="link small"
            :aria-label="`${t('enterprise.declared.withdraw')} ${it.name}`"
            @click="leaving = it"
          >
            {{ t('enterprise.declared.withdraw') }}
          </button>
        </span>
      </li>
    </ul>
    <ConfirmSheet
      v-if="leaving"
      :title="t('enterprise.declared.withdraw')"
      :text="t('enterprise.declared.withdrawAsk', { name: leaving.name })"
      :confirm="t('enterprise.declared.withdraw')"
      :run="withdraw"
      @close="leaving = undefined"
    >
      <OtherCause v-model="otherCause" />
    </ConfirmSheet>
  </section>
</template>
