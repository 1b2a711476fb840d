<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import SaveBackupKey from '@/officer/admin/safekeeping/SaveBackupKey.vue'
import FirstPassword from '@/public/organisation/join/FirstPassword.vue'
import { useEntry } from '@/public/organisation/join/useEntry'
import type { FirstCandidate, SetupOrganisation } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { usePaged } from '@/shared/reading/usePaged'
import { useReader } from '@/shared/reading/useReader'
import type { SetupApi } from './api'

/** Who is the first secretary, and their password. Whom the roster names is chosen already. */
const props = defineProps<{ api: SetupApi; organisation: SetupOrganisation; people: number }>()
const emit = defineEmits<{ back: [] }>()
const SHOWN = 12
const { enter, device } = useEntry()
const {
  word,
  items,
  refusal: fault,
} = usePaged(async (q) => ({ items: [...(await props.api.candidates(q)).people] }))
const chosen = shallowRef<FirstCandidate>()
const named = shallowRef<FirstCandidate>()
const isChoosing = ref(true)
const password = ref('')
const shown = computed(() => items.value?.slice(0, SHOWN) ?? [])
watch(
  items,
  (people) => {
    chosen.value = named.value = people?.find((it) => it.isNamed)
    isChoosing.value = !named.value
  },
  { once: true },
)
const isMissing = ref(false)
const isKeySaved = ref(false)
const { data: key } = useReader(() => props.api.keyState())
watch(key, (it) => (isKeySaved.value ||= !!it?.isSaved))
const isKeyPutOff = ref(false)
const isKeyMissing = ref(false)
const { busy, refusal, submit, attach } = useForm(async () => {
  isMissing.value = !chosen.value
  isKeyMissing.value = !isKeySaved.value && !isKeyPutOff.value
  if (!chosen.value || isKeyMissing.value) return
  await props.api.finish({ member: chosen.value.member, password: password.value, device })
  await enter(`/org/invite?setup=${chosen.value.hasPhone ? 'phone' : 'number'}`)
})
</script>

<template>
  <header>
    <h1>{{ $t('setup.secretary.title') }}</h1>
    <p class="quiet">{{ $t('setup.secretary.line', { name: organisation.name, n: people }) }}</p>
  </header>
  <Loading v-if="!items && !fault" :rows="5" />
  <form v-else :ref="attach" class="card main stack" @submit.prevent="submit">
    <template v-if="isChoosing">
      <Field
        v-model="word"
        :label="$t('setup.secretary.find')"
        optional
        type="search"
        testid="setup-find"
        @keydown.enter.prevent
      />
      <div class="choices" role="radiogroup" :aria-label="$t('setup.secretary.title')">
        <label v-for="it in shown" :key="it.member" class="choice" data-testid="setup-candidate">
          <input
            type="radio"
            name="secretary"
            :checked="it.member === chosen?.member"
            @change="chosen = it"
          />
          <span>{{ it.branch === organisation.name ? it.name : `${it.name} · ${it.branch}` }}</span>
        </label>
      </div>
      <p v-if="!shown.length" class="small quiet">{{ $t('setup.secretary.nobody') }}</p>
      <p v-if="isMissing && !chosen" class="fault small" role="alert">{{ $t('setup.secretary.choose') }}</p>
    </template>
    <div v-if="chosen" class="spread">
      <p data-testid="setup-chosen">
        <span class="tag pine">{{ $t('terms.role.secretary') }}</span> <b>{{ chosen.name }}</b>
      </p>
      <button
        v-if="!isChoosing"
        type="button"
        class="button soft slim"
        data-testid="setup-change"
        @click="isChoosing = true"
      >
        {{ $t('setup.secretary.change') }}
      </button>
    </div>
    <p v-if="named && chosen?.member !== named.member" class="small">
      {{ $t('setup.secretary.instead', { name: named.name }) }}
    </p>
    <FirstPassword v-model="password" />
    <p v-if="chosen?.hasPhone" class="small quiet">{{ $t('join.byPhone') }}</p>
    <SaveBackupKey v-model="isKeySaved" :download="api.downloadKey" :confirm="api.confirmKey">
      <label class="choice small">
        <input v-model="isKeyPutOff" type="checkbox" data-testid="key-later" />
        <span>{{ $t('safekeeping.key.later') }}</span>
      </label>
    </SaveBackupKey>
    <p
      v-if="isKeyMissing && !isKeySaved && !isKeyPutOff"
      class="fault small"
      role="alert"
      data-testid="key-first"
    >
      {{ $t('safekeeping.key.first') }}
    </p>
    <RefusalNote :refusal="refusal ?? fault" />
    <button class="button primary" :aria-busy="busy" data-testid="setup-finish">
      {{ $t('setup.secretary.submit') }}
    </button>
  </form>
  <p>
    <button type="button" class="link small" @click="emit('back')">{{ $t('setup.secretary.more') }}</button>
  </p>
</template>
