using Grains.Gatherings;
using Modules.Meetings;
using Platform.Core;

namespace Grains.Tests.Support;

/// <summary>
/// For tests that are not about two editors. An edit that names no <c>was</c> is refused with the stored values, and this sends it
/// again with them, as a person does who reads the refusal and confirms.
/// </summary>
public static class Confirming
{
    public static Task<Refusal?> EditAsync(Func<FieldValues?, Task<Refusal?>> send) =>
        EditAsync(send, static refusal => refusal);

    public static async Task<T> EditAsync<T>(Func<FieldValues?, Task<T>> send, Func<T, Refusal?> refusalOf)
    {
        var answer = await send(null);
        return refusalOf(answer)?.Stored is { } stored ? await send(stored) : answer;
    }

    /// <summary>The doubts that somebody who is about to sign is shown.</summary>
    public static async Task<string[]> SeenAsync(
        this RecordCheck check,
        GatheringSummary meeting,
        MinutesVersion? signed
    ) => Array.ConvertAll(await check.Working(meeting, signed), static it => it.Key);
}
