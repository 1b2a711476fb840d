<script setup lang="ts">
import { ref } from 'vue'
import { codePoints } from '@/shared/format/number'
import Field from '@/shared/forms/Field.vue'

/** A new password, typed twice. */
const SHORTEST = 10
const next = defineModel<string>({ required: true })
const again = ref('')
</script>

<template>
  <Field
    v-model="next"
    :label="$t('password.next')"
    optional
    :hint="$t('password.hint')"
    :fault="codePoints(next) < SHORTEST && $t('password.short')"
    type="password"
    autocomplete="new-password"
    testid="password-next"
  />
  <Field
    v-model="again"
    :label="$t('password.again')"
    optional
    :fault="next !== again && $t('password.differs')"
    type="password"
    autocomplete="new-password"
    testid="password-again"
  />
</template>
