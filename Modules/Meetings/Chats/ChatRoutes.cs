using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Meetings;

/// <summary>
/// The chats of a member; what is said in one goes over the live hub. For who does not take part there is none.
/// </summary>
[Tags("Chats")]
[OpenToUnconfirmed]
internal sealed class ChatRoutes : IRoutes
{
    private const int Page = 200;
    private const int MaxPage = 500;
    private const int MaxFiles = 50;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/chats", async (Acting acting, OwnChats own, CancellationToken cancellation) =>
                Answers.Ok(await own.Read(acting.Actor.Member, cancellation))
            )
            .Shows(Shown.Speech);
        api.MapLazyGet(
                "/chats/matters",
                async Task<Answer<ChatWorkItemsView>> (
                    Acting acting,
                    ChatQueries chats,
                    CancellationToken cancellation
                ) =>
                    new ChatWorkItemsView(
                        Array.ConvertAll(
                            await chats.GetSupervisedItems(acting, cancellation: cancellation),
                            ChatWorkItemView.From
                        )
                    )
            )
            .Shows(Shown.Speech);
        // Who has nothing to decide there is turned away before the grain is woken.
        api.MapLazyPost(
            "/chats/{id}/judge",
            async Task<Answer> (
                string id,
                JudgeMessage request,
                Acting acting,
                ChatQueries chats,
                IGrainFactory grains,
                CancellationToken cancellation
            ) =>
                (await chats.GetSupervisedItems(acting, id, request.Seq, cancellation)).Length == 0
                    ? CommonRefusals.NotFound
                    : Answers.Done(
                        await grains
                            .GetGrain<IChatGrain>(id)
                            .Judge(acting, request.Seq, request.Stands, request.Reason ?? "")
                    )
        );
        api.MapLazyGet("/chats/unread", Unread);
        api.MapLazyGet("/chats/{id}/log", Log).Shows(Shown.Speech);
        api.MapLazyGet("/chats/{id}/files", Files).Shows(Shown.Speech);
        api.MapLazyGet("/chats/{id}/flags", Flags).Shows(Shown.Speech);
    }

    private static async Task<Answer<UnreadView>> Unread(
        Acting acting,
        UnreadChats unread,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        await unread.Read(
            acting.Actor.Member,
            grains.GetCachedGrain<IOwnStateGrain>(acting.Actor.Member).Read(),
            cancellation
        );

    private static async Task<Answer<LogView>> Log(
        string id,
        Acting acting,
        ChatQueries chats,
        LogPages pages,
        long after = 0,
        int count = Page,
        long? replyTo = null,
        CancellationToken cancellation = default
    )
    {
        if (after < 0 || count is < 1 or > MaxPage)
        {
            return CommonRefusals.Invalid;
        }

        if (await chats.GetJoinedAt(id, acting.Actor.Member, cancellation) is not { } since)
        {
            return CommonRefusals.NotFound;
        }

        var head = await chats.Head(id, cancellation);
        var from = await chats.Before(id, head, since, cancellation);
        var reader = new LogReader(id, acting.Actor.Member, From: from);
        return await pages.Read(reader, Math.Max(after, from), count, replyTo, head, cancellation);
    }

    private static async Task<Answer<ChatFilesView>> Files(
        string id,
        Acting acting,
        ChatQueries chats,
        long? before = null,
        CancellationToken cancellation = default
    ) =>
        await chats.GetJoinedAt(id, acting.Actor.Member, cancellation) is null
            ? CommonRefusals.NotFound
            : new ChatFilesView(
                await chats.Files(
                    id,
                    before is { } at
                        ? DateTimeOffset.FromUnixTimeMilliseconds(Math.Clamp(at, 0, ChatView.MaxMoment))
                        : null,
                    MaxFiles,
                    cancellation
                ),
                await chats.GetUploadedBytes(id, cancellation),
                UploadLimits.MaxChat
            );

    /// <summary>For those who lead the chat, but for what is said of one of them.</summary>
    private static async Task<Answer<ChatFlagsView>> Flags(
        string id,
        Acting acting,
        ChatQueries chats,
        CancellationToken cancellation
    ) =>
        await chats.GetJoinedAt(id, acting.Actor.Member, cancellation) is null ? CommonRefusals.NotFound
        : !acting.Actor.Offices.Any(o => RoomId.OfChat(o.Node) == id && Rights.ModeratorRoles.Contains(o.Role))
            ? RightRefusals.OfficerOnly
        : new ChatFlagsView(await chats.Flags(id, cancellation));
}

/// <summary>A member's chats, each with its last messages.</summary>
public sealed class OwnChats(ChatQueries chats, IGrainFactory grains) : IWebFeature
{
    private const int Latest = 3;

    public Task<ChatsView> Read(string member, CancellationToken cancellation) =>
        Reads.Together(async () =>
        {
            var state = grains.GetCachedGrain<IOwnStateGrain>(member).Read();
            var own = await chats.GetOwnChats(member, cancellation);
            return new ChatsView(await Task.WhenAll(own.Select(View)));

            async Task<ChatView> View(OwnChat chat)
            {
                var last = await chats.GetLatestMessages(chat.Id, chat.Since, Latest, cancellation);
                var read = Array.Find((await state).Read, mark => mark.Place == chat.Id)?.Seq ?? 0;
                return new ChatView(
                    chat.Id,
                    chat.Node,
                    chat.Name,
                    chat.Kind,
                    chat.People,
                    Array.ConvertAll(last, EntryView.From),
                    last is [.., var newest] && newest.Author != member && newest.Seq > read
                );
            }
        });
}

/// <summary>The organisation in charge decides about a message that it was shown.</summary>
/// <param name="Stands">It stands, or stands again; else it is hidden, or stays so.</param>
internal sealed record JudgeMessage(
    long Seq,
    bool Stands,
    [Optional, Text(RoomLimits.ReasonCodePoints)] string? Reason
);

/// <summary>The member's chats, that with the fewest people first.</summary>
public sealed record ChatsView(ChatView[] Chats);

/// <summary>A chat with its last messages, oldest first.</summary>
/// <param name="Fresh">Somebody else said something that none of the member's devices has shown.</param>
public sealed record ChatView(
    string Id,
    string Node,
    string Name,
    NodeKind Kind,
    long People,
    EntryView[] Last,
    bool Fresh
)
{
    internal const long MaxMoment = 253_402_300_799_000;
}

/// <summary>Files that were sent in a chat, newest first, and how much of its room is taken.</summary>
internal sealed record ChatFilesView(ChatFile[] Files, long Bytes, long Most);

/// <summary>Flagged messages that wait for a decision.</summary>
internal sealed record ChatFlagsView(FlaggedMessage[] Flags);

/// <summary>Messages of chats below that the officer decides about; nothing else of those chats is told.</summary>
internal sealed record ChatWorkItemsView(ChatWorkItemView[] Matters);

internal sealed record ChatWorkItemView(
    string Chat,
    string NodeName,
    long Seq,
    string Name,
    string Text,
    PictureView? Pic,
    ClipRef? Clip,
    FileRef? File,
    string[] Reasons,
    string? Appeal,
    DateTimeOffset At
)
{
    /// <summary>Its author has removed it since. It is shown as it was reported.</summary>
    public bool? IsRemoved { get; init; }

    public static ChatWorkItemView From(ChatWorkItem it) =>
        new(
            it.Chat,
            it.NodeName,
            it.Seq,
            it.Name,
            it.Text,
            PictureView.From(it.Picture),
            it.Clip,
            it.File,
            it.Reasons,
            it.Appeal,
            it.At
        )
        {
            IsRemoved = it.IsRemoved,
        };
}
