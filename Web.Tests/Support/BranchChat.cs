using System.Text.Json;
using Grains.Gatherings;
using Platform.Core;

namespace Web.Tests.Support;

/// <summary>The chat of a new <see cref="GroupedBranch"/>.</summary>
public sealed record BranchChat(HubServer Hub, GroupedBranch Branch)
{
    public string Id => RoomId.OfChat(Branch.Id);

    public static async Task<BranchChat> AddAsync(HubServer hub) => new(hub, await GroupedBranch.AddAsync(hub));

    public async Task<RoomAnswer> TryAsync(Person by, Func<Actor, RoomCommand> command)
    {
        // Keeps within a member's pace.
        Hub.Clock.Advance(TimeSpan.FromSeconds(1));
        return (await Hub.GrainFactory.GetGrain<IChatGrain>(Id).Submit("", [command(await Hub.ActorAsync(by))]))[0];
    }

    public async Task<long> DoAsync(Person by, Func<Actor, RoomCommand> command)
    {
        var answer = await TryAsync(by, command);
        Assert.Null(answer.Refusal);
        return answer.Seq;
    }

    public Task<long> SayAsync(Person by, string text, long? to = null, PictureRef? picture = null) =>
        DoAsync(by, actor => new Post(actor, Moves.Request(), text, to, picture));

    public async Task<PictureRef> UploadAsync(Person by)
    {
        using var caller = await Hub.CallAsync(by);
        var reply = await caller.SendAsync(Pictures.Upload(Id, Pictures.Png(8, 8), Pictures.Png(4, 4)));
        return new PictureRef(reply.Json.GetProperty("media").GetString()!, 8, 8);
    }

    /// <summary>Makes the chat read its log again, as after a restart.</summary>
    public Task ReloadAsync() => Hub.GrainFactory.GetGrain<IChatGrain>(Id).Moved("");

    public async Task<JsonElement> EntryAsync(long seq) =>
        (await Hub.ReadAsync(Branch.Secretary, $"/api/chats/{Id}/log?after={seq - 1}&count=1")).GetProperty("entries")[
            0
        ];

    public async Task<(int Count, string Mentions)> UnreadAsync(Person by)
    {
        var chats = (await Hub.ReadAsync(by, "/api/chats/unread")).GetProperty("chats");
        var chat = chats.EnumerateArray().Single(it => it.GetProperty("id").GetString() == Id);
        return (chat.GetProperty("count").GetInt32(), string.Join(',', chat.GetProperty("mentions").EnumerateArray()));
    }
}
