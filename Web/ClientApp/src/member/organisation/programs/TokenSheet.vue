<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { BotChat, TokenScope } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { sayIfSecretLost } from './lostSecret'

/** Makes a token or, with the chats to choose from, a bot. */
const props = defineProps<{ chats?: BotChat[] }>()
const emit = defineEmits<{ close: []; made: [{ secret: string; node?: string }] }>()
const SCOPES = ['read', 'post', 'summon'] as const
const DAYS = [30, 90, 365]
const { t } = useFormat()
const title = computed(() => t(props.chats ? 'programs.bot.add' : 'programs.token.add'))
const name = ref('')
const node = ref(props.chats?.[0]?.node)
const scopes = ref<TokenScope[]>([props.chats ? 'post' : 'read'])
const days = ref(90)
async function make() {
  const asked = { name: name.value, scopes: scopes.value, days: days.value, node: node.value }
  emit('made', { ...(await post('/api/me/tokens', asked).catch(sayIfSecretLost)), node: node.value })
}
</script>

<template>
  <FormSheet :title="title" :confirm="title" testid="token-make" :run="make" @close="emit('close')">
    <Field v-model="name" :label="t('programs.name')" limit="NewToken.name" testid="token-name" />
    <Field v-if="chats" v-model="node" :label="t('programs.chat')" optional>
      <option v-for="it in chats" :key="it.node" :value="it.node">{{ it.name }}</option>
    </Field>
    <fieldset v-else>
      <legend class="legend">{{ t('programs.scopes') }}</legend>
      <div class="choices">
        <label v-for="it in SCOPES" :key="it" class="choice">
          <input v-model="scopes" type="checkbox" :value="it" />
          <span>{{ t(`programs.scope.${it}`) }}</span>
        </label>
      </div>
    </fieldset>
    <fieldset>
      <legend class="legend">{{ t('programs.life') }}</legend>
      <div class="choices">
        <label v-for="it in DAYS" :key="it" class="choice">
          <input v-model="days" type="radio" name="days" :value="it" />
          <span>{{ t('programs.days', { n: it }) }}</span>
        </label>
      </div>
    </fieldset>
  </FormSheet>
</template>
