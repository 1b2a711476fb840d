using Microsoft.AspNetCore.Http.Features;
using Platform.Organisation;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// The member who was signed in when a live connection was opened. The transport carries this object, because hub methods
/// have no <c>HttpContext</c>.
/// </summary>
/// <param name="session">The id of the session or, for a program, of its API token.</param>
/// <param name="scopes">The scopes of a program's API token, or null for a person.</param>
public sealed class LiveCaller(string member, string session, TokenScope[]? scopes)
{
    public string Member => member;
    public string Session => session;
    public TokenScope[]? Scopes => scopes;

    /// <summary>Set by <see cref="HubConnections"/> while it holds the connection, and null before and after that.</summary>
    public LiveConnection? Connection { get; set; }

    public static LiveCaller From(IFeatureCollection connection) =>
        (LiveCaller)connection.GetRequiredFeature<LiveTransport>().Caller;
}
