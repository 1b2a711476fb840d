namespace Platform.Notifications;

/// <summary>
/// The token of an app in a messenger. It is renewed before it ends, by one request for all who need it at that moment.
/// </summary>
/// <param name="fetch">Asks the provider for the token and the time that it has left.</param>
internal sealed class AppToken(Func<Task<(string Text, TimeSpan Left)>> fetch, TimeProvider clock)
{
    private static readonly TimeSpan Early = TimeSpan.FromMinutes(5);

    private readonly Lock _gate = new();
    private Task<(string Text, DateTimeOffset RenewAt)>? _token;

    /// <param name="refused">A token that the provider no longer takes.</param>
    public async Task<string> Get(string? refused = null)
    {
        Task<(string Text, DateTimeOffset RenewAt)> token;
        lock (_gate)
        {
            var isUsable =
                _token is { IsCompleted: false }
                || (
                    _token is { IsCompletedSuccessfully: true, Result: var held }
                    && held.Text != refused
                    && clock.Now() < held.RenewAt
                );
            token = _token = isUsable ? _token! : Fetch();
        }

        return (await token).Text;
    }

    private async Task<(string Text, DateTimeOffset RenewAt)> Fetch()
    {
        var requested = clock.Now();
        var (text, left) = await fetch();
        // Near its end a provider may return the same token again, and it blocks those who keep asking.
        return (text, requested + (left > 2 * Early ? left - Early : left / 2));
    }
}
