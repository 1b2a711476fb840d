import { beforeEach } from 'vitest'

// Test files share their modules, so an id whose answer one test lost would go to the next test's command.
beforeEach(async () => (await import('@/shared/api/commands/unsettled')).forgetUnsettled())
