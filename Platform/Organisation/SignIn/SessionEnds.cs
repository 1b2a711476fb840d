using Platform.Storage.Journal;

namespace Platform.Organisation;

/// <summary>
/// Opens and ends sessions: in the database, on this node, and on every other. Connections under an ended one are
/// closed within 5 s.
/// </summary>
public sealed class SessionEnds(
    AccountService accounts,
    SessionCache cache,
    IGrainFactory grains,
    IEnumerable<ISignOutListener> listeners,
    TimeProvider clock
)
{
    /// <summary>The password was right: opens a session, for which the oldest may have to end.</summary>
    public async Task<Refusal?> OpenAsync(string member, NewSession session, string was, string hash)
    {
        var ended = await accounts.Open(member, session, was, hash, CancellationToken.None);
        cache.Forget(Notify(member, ended));
        return ended is not null ? null
            : await accounts.IsLocked(member) ? AccountRefusals.Locked
            : AccountRefusals.SignInWrong;
    }

    /// <summary>Closes what was open under sessions that have just been deleted.</summary>
    public void Ended(string member, IReadOnlyList<string> sessions) => cache.Forget(Notify(member, sessions));

    /// <summary>The member ends one session, or all of theirs where null.</summary>
    public async Task EndAsync(string member, string? session)
    {
        var ended = Notify(member, await accounts.End(member, session, CancellationToken.None));
        cache.Forget(ended);
        if (ended.Length > 0)
        {
            await Task.WhenAll(listeners.Select(listener => listener.SignedOutAsync(member, ended)));
        }
    }

    /// <summary>
    /// Sets the password (already hashed): every other session ends, this one may from now on do everything.
    /// </summary>
    public async Task<Refusal?> ChangeAsync(string member, string was, string hash, string keep)
    {
        var ended = await accounts.Change(member, was, hash, keep, CancellationToken.None);
        Notify(member, ended);
        cache.ForgetMember(member);
        return ended is null ? AccountRefusals.PasswordWrong : null;
    }

    /// <summary>Puts a new sign-in code (already hashed) in the place of the password: every session ends.</summary>
    public async Task ResetAsync(string member, string hash, string actorId)
    {
        var record = new AuditWrite(clock.Now(), actorId, AccountActions.Code, member, "");
        Notify(member, await accounts.Reset(member, hash, record, CancellationToken.None));
        cache.ForgetMember(member);
    }

    /// <summary>
    /// Sets the password (already hashed) of a member who has the code from their phone: every session ends.
    /// </summary>
    public async Task<Refusal?> RecoverAsync(RightCode code, string hash)
    {
        var ended = await accounts.Recover(code, hash, clock.Now(), CancellationToken.None);
        Notify(code.Member, ended);
        cache.ForgetMember(code.Member);
        return ended is null ? AccountRefusals.AddressCode : null;
    }

    /// <summary>
    /// The member's second factors have changed, and with them what their sessions may do. These were deleted.
    /// </summary>
    public void Changed(string member, IReadOnlyList<string> ended)
    {
        Notify(member, ended);
        cache.ForgetMember(member);
    }

    private string[] Notify(string member, IReadOnlyList<string>? ended)
    {
        string[] sessions = [.. ended ?? []];
        if (sessions.Length > 0)
        {
            grains.GetGrain<IGatewayDirectoryGrain>(IGatewayDirectoryGrain.Key).Revoke(member, sessions).Ignore();
        }

        return sessions;
    }
}
