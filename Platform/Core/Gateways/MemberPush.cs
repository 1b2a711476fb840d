namespace Platform.Core;

/// <summary>Something for all devices of a member; one of its parts is there.</summary>
[GenerateSerializer, Immutable, Alias("member-push")]
public sealed record MemberPush(
    [property: Id(0)] Notice? Notice = null,
    [property: Id(1)] IPushContent[]? Contents = null
);

/// <summary>A message of a higher area. Core carries it without knowing its type.</summary>
public interface IPushContent;

[GenerateSerializer, Immutable, Alias("member-notice")]
public sealed record MemberNotice([property: Id(0)] string Member, [property: Id(1)] Notice Notice);

/// <summary>
/// Telling a member: every web node hears it and knows by itself whether it holds a device of the member. Nothing is
/// awaited and nothing kept: what is missed is replayed at Hello or read again.
/// </summary>
public static class MemberNotifications
{
    /// <summary>Stands for everybody who has a page open that changes with other people's taps.</summary>
    public const string OpenPages = "*";

    /// <summary>A node handles nothing else of the kind meanwhile.</summary>
    private const int InOneCall = 200;

    public static void Notify(this IGrainFactory grains, string member, MemberPush push) =>
        grains.GetCachedGrain<IGatewayDirectoryGrain>(IGatewayDirectoryGrain.Key).Push(member, push).Ignore();

    public static void Notify(this IGrainFactory grains, string member, Notice notice) =>
        grains.Notify(member, new MemberPush(notice));

    public static void NotifyEach(this IGrainFactory grains, IEnumerable<MemberNotice> notices)
    {
        foreach (var some in notices.Chunk(InOneCall))
        {
            grains.GetCachedGrain<IGatewayDirectoryGrain>(IGatewayDirectoryGrain.Key).PushEach(some).Ignore();
        }
    }
}
