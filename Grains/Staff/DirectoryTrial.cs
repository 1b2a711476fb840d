using Grains.Inbox;
using Grains.Time;
using Microsoft.Extensions.Options;

namespace Grains.Staff;

/// <summary>Reads the directory to its end, as a night's run would, and keeps nothing.</summary>
public sealed class DirectoryTrial(IOptions<DirectoryOptions> options, TimeProvider clock) : IFeature, ITriable
{
    public bool IsOn => options.Value.IsOn;

    public Task<string?> Try() => Task.Run(() => Read() switch
    {
        null => null,
        DirectoryFault.Account => "the server refuses Directory:User or Directory:Password",
        DirectoryFault.Limit => "the server stops before the last entry; the account needs a higher limit",
        DirectoryFault.Search => "the server refuses the search below Directory:Base",
        DirectoryFault.File => $"{options.Value.File} cannot be read, or has no column 工号",
        DirectoryFault.Empty => "not one entry has a 工号",
        DirectoryFault.Library => "libldap is not installed",
        _ => "the server does not speak LDAP with TLS, or its certificate is not trusted",
    });

    private DirectoryFault? Read()
    {
        var any = false;
        try
        {
            options.Value.Read(clock.Now(), employee => any |= employee.StaffNumber.Length > 0);
            return any ? null : DirectoryFault.Empty;
        }
        catch (IncompleteException incomplete)
        {
            return incomplete.Fault;
        }
    }
}
