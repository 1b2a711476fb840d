<script setup lang="ts">
import { ref } from 'vue'
import { readCase } from '@/member/cases/api'
import Case from '@/member/cases/Case.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'
import PageTitle from '@/shared/pages/PageTitle.vue'
import OwnCode from './OwnCode.vue'

/** For people without an account. The code stays in this page: it is in no address and no storage. */
const typed = ref('')
const code = ref<string>()
const { busy, refusal, submit } = useCommand(async () => {
  await readCase({ code: typed.value })
  code.value = typed.value
})
</script>

<template>
  <div v-if="code" class="page narrow stack">
    <Case :key="code" :door="{ code }" heading="h1" />
    <OwnCode kind="code" :code="code" @replaced="code = $event" />
  </div>
  <form v-else class="page narrow stack" @submit.prevent="submit">
    <PageTitle />
    <p class="quiet">{{ $t('cases.code.lead') }}</p>
    <Field
      v-model="typed"
      :label="$t('cases.code.label')"
      autocapitalize="characters"
      spellcheck="false"
      testid="case-code"
    />
    <RefusalNote :refusal="refusal" />
    <button class="button primary" :aria-busy="busy" data-testid="case-code-open">
      {{ $t('cases.code.open') }}
    </button>
  </form>
</template>
