using Platform.Organisation;

namespace Silo.Hosting;

/// <summary>
/// Prints the way into a hub that is not set up. The secret stands behind #, so that no proxy or log sees it.
/// </summary>
internal static class SetupNotice
{
    public static async Task ShowAsync(IServiceProvider services, RunSettings settings, IEnumerable<string> places)
    {
        var alone = settings.Roles == Roles.Both && !settings.Cluster.Join;
        if (
            !settings.Roles.HasFlag(Roles.Web)
            || await services.GetRequiredService<SetupLinks>().Issue(alone) is not { } secret
        )
        {
            return;
        }

        await settings.Output.WriteLineAsync(
            "This hub is not set up yet. Open this link in a browser. 还没有设置，请在浏览器里打开："
        );
        foreach (var place in places)
        {
            await settings.Output.WriteLineAsync($"  {place}/setup#{secret}");
        }

        await settings.Output.WriteLineAsync(
            "It works until the set-up ends, for 7 days at most. Whoever has it becomes the secretary. 设置完成后或 7 天后链接即失效，请不要转发。"
        );
    }
}
