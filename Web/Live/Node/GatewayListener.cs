using Grains.Gatherings;
using Modules.Cases;
using Modules.Meetings;
using Platform.Organisation;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// The observer through which grains push to this web node (gateway): a member's notices and points, news of gatherings
/// and chats, and revoked sessions. It forwards each to the connections concerned. A client recovers a lost push at its
/// next Hello call or by reloading.
/// </summary>
public sealed class GatewayListener(
    HubConnections connections,
    ActorReader actors,
    OnlineReports online,
    RunningGatheringsCache running,
    SessionWatch watch,
    OpenPages pages,
    ChatActivity chats
) : IGatewayObserver
{
    /// <inheritdoc />
    public async Task OnPush(string member, MemberPush push)
    {
        if (member == MemberNotifications.OpenPages)
        {
            // This address means every open page. Notify pauses between broadcasts, so it is not awaited.
            pages.Notify(push.Notice!).Ignore();
            return;
        }

        var devices = connections.GetAll(member);
        if (push.Notice is not null && devices.Length == 0)
        {
            // The notice may mean that the member's cached rights are stale.
            actors.Forget(member);
        }

        if (devices.Length == 0)
        {
            return;
        }

        if (push.Notice is { } notice)
        {
            // These kinds do not affect the member's rights, and one summons may cause thousands, so skip the reload.
            if (
                notice.Kind is not (NoticeKinds.Inbox or NoticeKinds.Reached or NoticeKinds.Own or NoticeKinds.ChatRead)
            )
            {
                await Refresh(member, devices);
            }

            Push(WithoutPrograms(devices), Events.Notice(notice));
        }

        foreach (var content in push.Contents ?? [])
        {
            Deliver(content, member, devices);
        }
    }

    /// <inheritdoc />
    public Task OnPushEach(MemberNotice[] notices) =>
        Task.WhenAll(notices.Select(it => OnPush(it.Member, new MemberPush(it.Notice))));

    /// <inheritdoc />
    public Task News(INews news)
    {
        if (news is ChatNews chat)
        {
            chats.Notify(chat).Ignore();
        }

        return news is GatheringNews gathering ? Announce(gathering) : Task.CompletedTask;
    }

    private async Task Announce(GatheringNews news)
    {
        // Clear the cache first. A client that connects from now on reads a fresh list, and an earlier one gets the push
        // below.
        running.Invalidate();
        var onlyMembers = news.Only is { } some ? new HashSet<string>(some, StringComparer.Ordinal) : null;
        var invited = await running.Invited(news.Gathering.Info, connections.All.Select(static it => it.Member));
        var encoded = new Dictionary<Mine, ReadyMessage>();
        using var batch = SendBatch.Gather();
        // Marking tells pages that connect soon afterwards to reload. NewsScope.Find returns the member's relation to
        // the gathering (Mine), or null if it does not concern them.
        foreach (var connection in connections.MarkNewsAndGetAll())
        {
            if (
                NewsScope.Find(news.Gathering.Info, news.Gathering.Terms, connection.Actor, invited) is not { } mine
                || (onlyMembers is not null && !onlyMembers.Contains(connection.Member) && !mine.Officer)
            )
            {
                continue;
            }

            if (!encoded.TryGetValue(mine, out var message))
            {
                encoded.Add(mine, message = Events.News(news, mine));
            }

            connection.Push(message);
        }
    }

    private static void Deliver(IPushContent content, string member, LiveConnection[] devices)
    {
        switch (content)
        {
            case ConsultationPush consultation:
                Push(WithoutPrograms(devices), Events.Consultation(consultation, member));
                break;
            case PointsPush points:
                Push(devices, Events.Points(points));
                break;
        }
    }

    /// <summary>A program is a client with an API token. It gets no private events.</summary>
    private static IEnumerable<LiveConnection> WithoutPrograms(LiveConnection[] devices) =>
        devices.Where(static it => !it.IsProgram);

    private static void Push(IEnumerable<LiveConnection> devices, ReadyMessage message)
    {
        foreach (var device in devices)
        {
            device.Push(message);
        }
    }

    // Reloads the member's rights. Their branch may have changed, which decides their next summons and where they count
    // as online.
    private async Task Refresh(string member, LiveConnection[] devices)
    {
        try
        {
            if (await actors.Reload(member) is { } actor)
            {
                foreach (var device in devices)
                {
                    device.Actor = actor;
                }

                online.Refreshed(actor);
            }
        }
        catch (Exception)
        {
            // The database is unavailable, so the cached rights stay in use, as they do everywhere else.
        }
    }

    /// <inheritdoc />
    public Task Revoked(string member, string[] sessions)
    {
        watch.Revoked(member, sessions);
        return Task.CompletedTask;
    }
}
