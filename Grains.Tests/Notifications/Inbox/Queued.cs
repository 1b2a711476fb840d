using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Platform.Notifications;

namespace Grains.Tests.Notifications;

internal static class Queued
{
    /// <summary>How many of the member's waiting lines of a kind still have their reason.</summary>
    public static async Task<int> StandingAsync(this GrainsOverStorage hub, string member, string kind)
    {
        var count = 0;
        foreach (
            var line in await hub.Database.Query<string>(
                $"select event from inbox where member = {member} and event like {kind + "%"} and next_at is not null"
            )
        )
        {
            count += (
                await hub.Services.GetRequiredService<Reasons>().StillFor(line, [member], hub.Clock.GetUtcNow())
            ).Count;
        }

        return count;
    }
}
