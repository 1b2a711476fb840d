using Platform.Http;
using Web.Tests.Support;

namespace Web.Tests.Browser;

/// <summary>Cheap ways to where a story in the demo begins.</summary>
internal static class Scenes
{
    /// <summary>Calls a flash gathering through the API, as the untouched form would. Answers its id.</summary>
    public static async Task<string> OpenGatheringAsync(this Visitor secretary, string topic)
    {
        var api = secretary.Context.APIRequest;
        var me = (await (await api.GetAsync("/api/me")).JsonAsync())!.Value;
        var (id, node) = (TestGatherings.NewId(), me.GetProperty("offices")[0].GetProperty("node").GetString());
        var answer = await api.PostAsync(
            "/api/gatherings",
            new()
            {
                DataObject = new
                {
                    id,
                    node,
                    topic,
                    subtree = true,
                    type = "flash",
                    minutes = 30,
                    voice = "turns",
                },
                Headers = [new(OwnOrigin.Header, "1")],
            }
        );
        Assert.True(answer.Ok, await answer.TextAsync());
        return id;
    }

    /// <summary>
    /// For stories about the console's other panes. Each check would spend seconds on the same hundreds of absent people,
    /// whose rows <see cref="StoryTests"/> checks.
    /// </summary>
    public static Task ListOnlyThosePresentAsync(this Visitor secretary) =>
        secretary.At("roster-filter").SelectOptionAsync("present");
}
