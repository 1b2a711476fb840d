// Prints a gathering's messages and the points of the token's owner, until Ctrl+C.
using System.Text;
using Follower;

Console.OutputEncoding = Encoding.UTF8;
if (args is not [var address, var gathering])
{
    return Fail("Usage: HUB_TOKEN=hub_... Follower ADDRESS GATHERING");
}

if (!Uri.TryCreate(address, UriKind.Absolute, out var hub) || hub.Scheme is not ("http" or "https"))
{
    return Fail($"{address} is not an address such as https://hub.example.cn.");
}

var token = Environment.GetEnvironmentVariable("HUB_TOKEN")?.Trim();
if (string.IsNullOrEmpty(token) || token.Any(letter => letter is < '!' or > '~'))
{
    return Fail("Set HUB_TOKEN to a token that may read.");
}

using var api = new HubApi(hub, token);
var follower = new GatheringFollower(api, gathering);
while (true)
{
    // A random pause keeps a crowd of clients from returning at once.
    var pause = TimeSpan.FromMilliseconds(Random.Shared.Next(1_000, 3_000));
    try
    {
        pause += await follower.FollowAsync();
    }
    catch (RefusedException refused)
    {
        return Fail(refused.Message);
    }
    catch (Exception error) when (!follower.HasConnected)
    {
        return Fail($"Cannot reach {hub}: {error.GetBaseException().Message}");
    }
    catch (Exception error)
    {
        Console.Error.WriteLine(error.Message);
    }

    Console.Error.WriteLine("Reconnecting...");
    await Task.Delay(pause);
}

static int Fail(string message)
{
    Console.Error.WriteLine(message);
    return 1;
}
